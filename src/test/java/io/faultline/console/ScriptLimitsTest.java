package io.faultline.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.fabric.state.FabricState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A script ends with a clear error when it exceeds a limit, and its console stays usable.
@Tag("long")
class ScriptLimitsTest {
    private static final FabricState FABRIC = Bench.fabric();
    private static final ScriptLimits SMALL = new ScriptLimits(1_000_000, 4 << 20);

    private final CountingHost host = new CountingHost();
    private Variables console = new Variables(host, SMALL);

    private String run(String script) {
        return Said.in(console, FABRIC, script);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            $a=1..90000; @($a | ? { $a -contains -1 }).Count ~ limit of 100,000,000 operations
            ('ab'*5000) -match '^(a|b)*$'                    ~ repeats a group too often
            $a = 1..20000 | % { ('x'*90000)+$_ }             ~ memory limit of 96 MB
            $a = 1..5000 | % { ,(1..90000) }                 ~ memory limit of 96 MB
            """)
    void theScriptsThatOnceStoppedAServerEndWithAnError(String script, String error) {
        console = new Variables();

        assertThat(run(script)).contains(error);
        assertThat(run("1 + 1")).isEqualTo("2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$a = 1..3000; $a | ? { $a -contains -1 }",
                "$a = 1..3000; $a | ? { $a.IndexOf(-1) -ge 0 }",
                "('a' * 9000) -like ('*' + 'a' * 4000 + 'b')",
                "('a' * 90000).Contains('a' * 40000 + 'b')",
                "(' ' * 90000).Trim('x' * 9000 + ' ')",
                "'' -match ('(|)' * 60 + '(?!)')",
                "'' -match '((^){100000}){100000}(?!)'",
                "('a' * 40) -match '(a*)*(a*)*(a*)*\\1b'",
                "1.5.ToString('0.' + '#' * 90000)",
                "$h = @{}; 1..5000 | % { $h[\"k$_\"] = 1 }",
            })
    void everyElementAndCharacterIsPaidFor(String script) {
        assertThat(run("try { " + script + " } catch { 'escaped' }"))
                .contains("1,000,000 operations")
                .doesNotContain("escaped");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$s = 'x' * 90000; (,$s * 900).ToUpper()",
                "$s = 'x' * 90000; (,$s * 900) -replace '^', 'y'",
                "$s = 'x' * 90000; (,$s * 900) | Out-String",
                "$s = 'x' * 90000; (,$s * 900) | ConvertTo-Json",
                "$s = 'x' * 90000; (,[pscustomobject]@{ A = $s } * 900) | ConvertTo-Csv",
                "$s = 'x' * 90000; 'x'.Contains((,$s * 900))",
                "$l = [System.Collections.ArrayList]::new(); while ($true) { $l.Add('x' * 90000) > $null }",
                "$h = @{}; 1..900 | % { $h[$_] = @{ list = 1..9000 } }",
                "function f { $s = 'x' * 90000; f }; f",
                "$a = 'a', 'b' | % { [pscustomobject]@{ Name = $_ } }; 1..40 | % { $b = [System.Collections.ArrayList]::new(); $b.Add($a) > $null; $b.Add($a) > $null; $a = $b }; $a.Name",
                "1..900 | % { Checkpoint-VM SQL01 -SnapshotName ('x' * 90000) -AsJob } | Out-Null",
                "1..900 | % { Checkpoint-VM SQL01 -SnapshotName ('x' * 90000) -AsJob > $null }",
                "while ($true) { try { throw 'x' * 90000 } catch { } }",
            })
    void everyByteHeldIsPaidFor(String script) {
        console = new Variables(host, new ScriptLimits(100_000_000, SMALL.memoryBytes()));

        assertThat(run(script)).contains("memory limit of 4 MB");
        assertThat(host.mostReserved).isLessThanOrEqualTo(SMALL.memoryBytes() * 17 / 16);
    }

    @Test
    void errorsAboutLongNamesStayWithinTheMemoryLimit() {
        console = new Variables(host, new ScriptLimits(100_000_000, SMALL.memoryBytes()));

        assertThat(run("$s = 'x' * 90000; Get-ClusterNode (,$s * 900)")).contains("exceeded the limit");
        assertThat(host.mostReserved).isLessThanOrEqualTo(SMALL.memoryBytes() * 17 / 16);
    }

    @Test
    void memoryCountsAcrossCommandsAndIsFreedWhenReleased() {
        String fill = " = 1..8 | % { 'x' * 100000 }";
        assertThat(run("$a" + fill) + run("$b" + fill)).isEmpty();
        assertThat(host.reserved).isGreaterThan(3_000_000);

        assertThat(run("$c" + fill)).contains("memory limit");
        assertThat(run("$a = $null") + run("$c" + fill)).isEmpty();
        assertThat(run("$b.Count + $c.Count")).isEqualTo("16");

        run("Remove-Variable b; Remove-Variable c");
        assertThat(host.reserved).isLessThan(200_000);
    }

    @Test
    void aFullConsoleCanStillReleaseAVariable() {
        host.available = 500_000;
        assertThat(run("$l = [System.Collections.ArrayList]::new(); while ($true) { $null = $l.Add('x' * 900) }"))
                .contains("no memory available");
        assertThat(run("$l = $null; 'released'")).isEqualTo("released");
        assertThat(host.reserved).isLessThan(200_000);
    }

    @Test
    void sharedValuesAndGarbageDoNotCountTwice() {
        assertThat(run("$s = 'x' * 90000; $a = ,$s * 900; $b = ,$a * 900; 1..90 | % { $t = $s + $_ }; $b.Count"))
                .isEqualTo("900");
    }

    @Test
    void aHostWithoutMemoryEndsOnlyLargeScripts() {
        host.available = 500_000;

        assertThat(run("$a = 1..90000")).isEqualTo("The server has no memory available for this script.");
        assertThat(run("(1..100 | Measure-Object -Sum).Sum")).isEqualTo("5050");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$b = { 1 | % $b }; 1 | % $b | Out-Null",
                "$b = { (1).ForEach($b) }; (1).ForEach($b)",
                "$b = { 1 | Sort-Object { 1 | Select-Object @{ n = 'x'; e = $b } } }; $x = & $b",
                "function f { ((((((((((((((((((((f)))))))))))))))))))) }; $x = f",
                "$l = [System.Collections.ArrayList]::new(); $l.Add($l) > $null; $l.Name",
                "$a = 'x'; 1..400 | % { $a = ,$a }; $a.Trim()",
                "$l = [System.Collections.ArrayList]::new(); $l.Add($l) > $null; if ($l) { }",
                "$l = [System.Collections.ArrayList]::new(); $l.Add($l) > $null; (1, 2)[$l]",
                "$o = [pscustomobject]@{ Name = 1 }; $o.Name = $o; 'a' -eq $o",
            })
    void deepNestingIsAnError(String script) {
        assertThat(run(script)).contains("600 levels");
        assertThat(run("function g($n) { if ($n) { 1 + (g ($n - 1)) } else { 0 } }; g 95"))
                .isEqualTo("95");
    }

    @Test
    void aRegexThatIsTooDeepCanBeCaught() {
        console = new Variables();

        assertThat(run("try { ('ab'*5000) -match '^(a|b)*$' } catch { $_.FullyQualifiedErrorId }"))
                .isEqualTo("RegexTooComplex");
        assertThat(run("('ab'*200) -match '^(a|b)*$'; ('ab'*5000) -match '^[ab]*$'; ('ab'*5000) -match '^(ab)*$'"))
                .isEqualTo("True\nTrue\nTrue");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            a|)b   ~ [|)]+
            a]b    ~ []x]
            a*?b   ~ \\Q*?\\E
            aab    ~ (?i)A+?(?<rest>A{1,2}+)
            a b    ~ (?x) a \\s # [ comment )
            abab   ~ (?<=a|b)(?:ab)*
            a.b    ~ \\p{Punct}|\\x{62}
            a-b    ~ [b-c]*?$
            """)
    void meteringDoesNotChangeWhatARegexMatches(String text, String regex) {
        assertThat(run("[regex]::Replace('" + text + "', '" + regex + "', '<$0>')"))
                .isEqualTo(text.replaceAll(regex, "<$0>"));
    }

    @Test
    void theHostCanStopAScriptInTheMiddleOfAnExpression() {
        host.stopAt = 20;

        assertThat(
                        run(
                                "function f { $inner = 1; try { ('a' * 40) -match '(a*)*(a*)*(a*)*\\1b' } catch { 'escaped' } }; f"))
                .isEqualTo("The pipeline has been stopped.");
        assertThat(host.checkpoints).isLessThan(25);

        host.stopAt = Long.MAX_VALUE;
        assertThat(run("\"<$inner>\"")).isEqualTo("<>");
    }

    @Test
    void aStatementThatExceedsALimitGivesNoneOfItsCommands() {
        ScriptStep step = new ScriptRun(console, "1..2 | % { 'SQL01'; while ($true) { } } | Stop-VM")
                .next(new Moment(FABRIC, Bench.NOW, List.of()));

        assertThat(step.commands()).isEmpty();
        assertThat(step.reply()).isInstanceOf(Reply.Failed.class);
    }

    @Test
    void aStoredBlockRunsInTheScriptThatCallsIt() {
        run("$b = { Write-Host \"got $_\" }");

        assertThat(run("$null = (1, 2).ForEach($b)")).isEqualTo("got 1\ngot 2");
    }

    @Test
    void outputHasALimit() {
        console = new Variables();

        assertThat(run("$s = 'x' * 90000; 1..70 | % { [pscustomobject]@{ a = $s } }"))
                .contains("6,000,000 characters");
        assertThat(run("1..900 | % { [pscustomobject]@{ a = $(if ($_ -eq 1) { $s }); b = 1 } }"))
                .contains("24,000,000 characters");
    }
}
