package io.faultline.lab.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.syntax.Block;
import io.faultline.console.syntax.Element;
import io.faultline.console.syntax.Expression;
import io.faultline.console.syntax.Invocation;
import io.faultline.console.syntax.Invocations;
import io.faultline.console.syntax.Syntax;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class CommandBlanksTest {
    private static final List<String> PIECES = List.of(
            "HV01", "Stop-VM", "-Force", "7", " ", ",", ";", "|", "'", "\"", "’", "“", "`", "$", "$(", ")", "(", "{",
            "}", "@", "#", "&", ">", "\n", "\\", "*", ".", ":", "=", "$null", "é");

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', textBlock = """
            Get-VM [[vm|A]]                   ~ SQL01           ~ Get-VM SQL01
            Get-VM [[vm|A]]                   ~ "ERP01 - Test"  ~ Get-VM 'ERP01 - Test'
            Get-VM [[vm|A]]                   ~ -AsJob          ~ Get-VM '-AsJob'
            Get-VM [[vm|A]]                   ~ A, B            ~ Get-VM 'A, B'
            Get-VM [[vms|A, B]]               ~ C,D E           ~ Get-VM C, 'D E'
            Get-Item [[path|'C:\\a']]         ~ C:\\a           ~ Get-Item 'C:\\a'
            Get-Item [[path|x]]               ~ CONTOSO\\HV02$  ~ Get-Item 'CONTOSO\\HV02$'
            New-Volume -Size [[size|1TB]]     ~ 500gb           ~ New-Volume -Size 500gb
            Set-X -On [[on?|$true]]           ~ $false          ~ Set-X -On $false
            (Get-X).Priority = [[number|1]]   ~ 3000            ~ (Get-X).Priority = 3000
            (Get-X).Priority = [[number|1]]   ~ Stop-Computer   ~ (Get-X).Priority = 'Stop-Computer'
            """)
    void typedTextBecomesAValue(String source, String typed, String line) {
        CommandBlanks command = CommandBlanks.parse(1, source);

        assertThat(command.fill(List.of(typed))).isEqualTo(line);
        assertThat(command.matches(line)).isTrue();
        assertThat(command.matches("Remove" + line)).isFalse();
    }

    /// The parser of the console is the oracle.
    @Test
    void noTypedTextAddsACommandAParameterOrAnExpression() {
        var random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String typed = random.ints(1 + random.nextInt(5), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            for (String source : List.of("Get-VM -Name [[vm|A]] -Verbose", "Get-VM -Name [[vms|A, B]] -Verbose")) {
                List<Invocation> calls = Invocations.in(read(source, typed));
                assertThat(calls).as(typed).hasSize(1);
                assertThat(calls.getFirst().elements()).as(typed).hasSize(3);
                assertThat(isConstant(((Element.Positional)
                                        calls.getFirst().elements().get(1))
                                .value()))
                        .as(typed)
                        .isTrue();
            }
            Block assignment = read("$x = [[value|1]]", typed);
            assertThat(assignment.statements()).as(typed).hasSize(1);
            assertThat(Invocations.in(assignment)).as(typed).isEmpty();
        }
    }

    private static Block read(String source, String typed) {
        return Syntax.read(CommandBlanks.parse(1, source).fill(List.of(typed)));
    }

    private static boolean isConstant(Expression value) {
        return switch (value) {
            case Expression.Word _, Expression.Literal _, Expression.Constant _ -> true;
            case Expression.Variable variable -> variable.name().equals("null");
            case Expression.Many many -> many.values().stream().allMatch(CommandBlanksTest::isConstant);
            default -> false;
        };
    }

    @Test
    void bracketsOfPowerShellAreNoBlanks() {
        String generic = "[Dictionary[[string],[int]]]::new() | Where-Object { $_[0] }";

        assertThat(CommandBlanks.parse(1, generic).blanks()).isEmpty();
        assertThat(CommandBlanks.removeMarks("Get-VM [[first|$vms[0]]] | Stop-VM"))
                .isEqualTo("Get-VM $vms[0] | Stop-VM");
    }

    @Test
    void aSizeAndAListMayBeWrittenAsInProse() {
        assertThat(CommandBlanks.parse(1, "New-Volume -Size [[size|1TB]]").fill(List.of("2 TB")))
                .endsWith("-Size 2TB");
        assertThat(CommandBlanks.parse(1, "New-Cluster -Node [[nodes|A, B]]").fill(List.of("HV01 HV02")))
                .endsWith("-Node HV01, HV02");
        assertThat(CommandBlanks.parse(1, "Get-VM -Name [[vm|A]]").fill(List.of("2 TB")))
                .endsWith("-Name '2 TB'");
    }
}
