package io.faultline.ui.result;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.ConsoleEntry;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class CommandHistoryTest {
    private static final String QUERY = "Get-VMProcessor -VMName SQL01 -ComputerName HV02 | Format-List Compat*";

    @Test
    void spellingDoesNotMatter() {
        assertThat(history(1, "get-vmprocessor 'sql01'  -computername hv02|fl compat*")
                        .contains(QUERY))
                .isTrue();
    }

    @Test
    void anotherObjectOrOtherColumnsAreOnlySimilar() {
        for (String line : List.of(QUERY.replace("SQL01", "WEB01"), "Get-VM SQL01 | Get-VMProcessor")) {
            assertThat(history(1, line).contains(QUERY)).isFalse();
            assertThat(history(1, line).findSimilar(QUERY)).contains(line);
        }
    }

    @Test
    void mentioningTheCmdletIsNotRunningIt() {
        for (String line :
                List.of("Get-Help Get-VMProcessor", "# " + QUERY, "'" + QUERY + "'", "Get-VM | Format-List")) {
            assertThat(history(1, line).contains(QUERY)).as(line).isFalse();
            assertThat(history(1, line).findSimilar(QUERY)).as(line).isEmpty();
        }
    }

    @Test
    void aHistoryWithoutItsFirstEntryIsIncomplete() {
        assertThat(history(1, "Get-VM").isComplete()).isTrue();
        assertThat(history(2, "Get-VM").isComplete()).isFalse();
    }

    private static CommandHistory history(int number, String line) {
        return new CommandHistory(List.of(new ConsoleEntry(number, SimTime.ZERO, line, Optional.empty())));
    }
}
