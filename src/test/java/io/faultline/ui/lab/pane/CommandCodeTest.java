package io.faultline.ui.lab.pane;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.ui.glossary.TermMarker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandCodeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '=', quoteCharacter = '~', textBlock = """
            invoke-fault -PowerLoss HV02 = true
            Get-VM | ForEach-Object { Set-VMLoad $_ } = true
            Register-ScheduledTask -TaskName Evening -Script 'Start-VM SQL01' = true
            Start-VM SQL01 # not Invoke-Fault = false
            Set-VM SQL01 -Notes 'Invoke-Fault' = false
            Get-VM Start-Host-1 = false
            """)
    void onlyCommandsThatWindowsLacksAreMarked(String line, boolean marked) {
        assertThat(new CommandCode(line).hasClassName("simulator-only")).isEqualTo(marked);
    }

    @Test
    void aPropertyCanWrapWithoutSplittingItsCmdlet() {
        assertThat(CommandCode.format("<code>(Get-Cluster).Name</code>"))
                .isEqualTo("<code><span class=\"unbroken\">(Get-Cluster)</span>.Name</code>");
    }

    @Test
    void theProductNameIsKeptTogetherInTextButNotInAttributes() {
        var prose = new Prose("<a title=\"a > Hyper-V\">Hyper-V</a>", new TermMarker());

        assertThat(prose.getInnerHtml()).endsWith(" Hyper-V\"><span class=\"product-name\">Hyper-V</span></a>");
    }

    @Test
    void codeInProseWrapsOnlyAtSpacesAndStaysEscaped() {
        assertThat(CommandCode.format("<p>re-run <code>Start-Host $h &lt;b&gt;</code></p>"))
                .isEqualTo("<p>re-run <code class=\"simulator-only\"><span class=\"unbroken\">Start-Host</span>"
                        + " $h &lt;b&gt;</code></p>");
    }
}
