package io.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.Reply;
import io.faultline.console.Shell;
import io.faultline.console.syntax.Syntax;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Line breaks, delay-bind script blocks, and scripts at the limits of the reader.
@NullMarked
@Tag("long")
class ScriptReadingTest {
    private final Path folder;

    ScriptReadingTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if\n($true) { 'yes' }",
                "if # why\n\n($false) { } elseif\n($true)\n{ 'yes' }",
                "while\n($true) { 'yes'; break }",
                "do { 'yes' } until\n($true)",
                "do { 'yes' }\nwhile\n($false)",
                "for\n($i = 0; $i -lt 1; $i++) { 'yes' }",
                "foreach\n($word in\n'yes') { $word }",
                "switch\n(1) { 1 { 'yes' } }"
            })
    void aLineMayBreakAfterAKeyword(String script) throws IOException {
        assertThat(simulate(script).out()).contains("\"rows\":[\"yes\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '~', textBlock = """
            @(Get-ClusterNode | Select-String -InputObject { $_.State } -Pattern Up).Count => "rows":[4]
            @(Get-ClusterNode | Select-String -InputObject { $_.State } -Pattern Down).Count => "rows":[0]
            ('SQL', 'WEB' | Get-VM -Name { $_ + '01' }).Name -join '+' => "rows":["SQL01+WEB01"]
            $name = { $_.Name }; (Get-ClusterGroup SQL01 | Get-VM -Name:$name).VMName => "rows":["SQL01"]
            function f([Parameter(ValueFromPipeline)][int]$N) { process { $N } }; 4 | f -N { $_ * 2 } => "rows":[8]
            function f([Parameter(ValueFromPipeline)]$N) { begin { & $N } }; 4 | f -N { 'kept' } => "rows":["kept"]
            Get-VM SQL01 | Set-VM -Notes { $_.Name } => Running a script block for -Notes is not supported
            Get-VM -Name { 'SQL01' } => A script block cannot be evaluated without input
            """)
    void aScriptBlockForAPipelineParameterRunsForEachObject(String script, String expected) throws IOException {
        Ran result = simulate(script);

        assertThat(result.out() + result.err()).contains(expected);
    }

    @Test
    void aScriptOverALimitIsRefusedWithThatLimit() throws IOException {
        assertThat(simulate("(".repeat(40) + 1 + ")".repeat(40)).out()).contains("\"rows\":[1]");
        assertThat(simulate("1" + "+1".repeat(300)).out()).contains("\"rows\":[301]");

        assertRefused("(".repeat(41) + 1 + ")".repeat(41), "limit of 40 levels of nested brackets");
        assertRefused("1" + "+1".repeat(301), "limit of 300 operators");
        assertRefused("'" + "x".repeat(500_000) + "'", "limit of 500,000 characters");
    }

    /// Quadratic reading needs minutes for these.
    @ParameterizedTest
    @Timeout(30)
    @CsvSource(
            delimiterString = " ~ ",
            quoteCharacter = '`',
            value = {
                "1 ~ &&1 ~ ;",
                "if(1){} ~ elseif(1){} ~ ;",
                "switch(1){ ~ 1{} ~ }",
                "1 ~ ,1 ~ ;",
                "a ~ |a ~ ;",
                "a ~ ` b` ~ ;",
                "$a ~ [0] ~ ;",
                "@{ ~ a=1; ~ }",
                "try{} ~ catch{} ~ ;",
                "if(1){} ~ `\n` ~ else{}",
                "if(1){} ~ `#\n` ~ 1"
            })
    void aLongFlatStatementIsReadInLinearTime(String head, String part, String tail) {
        assertThat(Syntax.read(head + part.repeat(200_000 / part.length()) + tail)
                        .statements())
                .isNotEmpty();
    }

    @Test
    @Timeout(30)
    void nestedAssignmentsInConditionsAreReadOnce() {
        assertThat(Syntax.read("if ($a = ".repeat(30) + 1 + ") { 1 }".repeat(30))
                        .statements())
                .hasSize(1);
    }

    @Test
    void anErrorDoesNotRepeatALongValue() throws IOException {
        String word = "x".repeat(90_000);
        for (String line : List.of(word, "Get-Date -" + word, "[int]'" + word + "'", "1\n2 " + word + "\n3")) {
            var failed = (Reply.Failed) Shell.interpret(FabricState.empty(), SimTime.ZERO, line);

            assertThat(failed.error().report()).hasSizeLessThan(5_000).contains("x ...");
            assertThat(simulate(line).err()).hasSizeLessThan(5_000);
        }
        assertThat(simulate("try { throw 'x' * 9000 } catch { $_.Exception.Message.Length }")
                        .out())
                .contains("\"rows\":[9000]");
    }

    private void assertRefused(String script, String limit) throws IOException {
        Ran result = simulate(script);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(limit).hasSizeLessThan(2_000);
    }

    private Ran simulate(String script) throws IOException {
        Path file = Files.writeString(
                folder.resolve("script.yaml"), "blueprint: four-nodes-san\nscript:\n  - |\n" + script.indent(4));
        return Ran.by("simulate", file.toString());
    }
}
