package io.faultline.workbench.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.console.Rows;
import io.faultline.workbench.Screen;
import io.faultline.workbench.TestBench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Cluster cmdlets that act show the object in its new state when the real ones return.
class LateAnswersTest {
    private final TestBench bench = TestBench.inMemory();
    private final AttemptId id = bench.open(TestBench.TASK);
    private final Screen screen = new Screen();

    @BeforeEach
    void watch() {
        bench.attempt(id).subscribe(true, screen);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private List<String> after(String line, Duration time) {
        int before = shown().size();
        bench.attempt(id).submit(line);
        bench.pass(time);
        return shown().subList(before, shown().size());
    }

    private List<String> shown() {
        return screen.views.stream()
                .flatMap(view -> view.newConsole().stream())
                .flatMap(entry -> entry.outcome().stream())
                .flatMap(outcome -> outcome.all().stream())
                .map(outcome -> switch (outcome) {
                    case Outcome.Answered(Rows rows) -> rows.text();
                    case Outcome.Told(String text, var _) -> text;
                    default -> "";
                })
                .filter(text -> !text.isEmpty())
                .toList();
    }

    @Test
    void aMoveShowsTheRoleWhereItIsWhenItHasArrived() {
        assertThat(after("Move-ClusterVirtualMachineRole SQL01 -Node HV02", Duration.ofSeconds(1)))
                .isEmpty();
        bench.pass(Duration.ofMinutes(2));
        assertThat(shown()).containsExactly("""
                Name  OwnerNode State
                ----  --------- -----
                SQL01 HV02      Online""");
    }

    @Test
    void withoutPatienceItShowsTheRoleAsItIs() {
        assertThat(after("Move-ClusterVirtualMachineRole SQL01 -Node HV02 -Wait 0", Duration.ofSeconds(1)))
                .singleElement()
                .asString()
                .contains("SQL01 HV01");
    }

    @Test
    void aPausedNodeIsShownAtOnceAndARefusalShowsNothing() {
        assertThat(after("Suspend-ClusterNode HV02", Duration.ofSeconds(1)))
                .singleElement()
                .asString()
                .contains("HV02 Paused");
        assertThat(after("Suspend-ClusterNode HV02", Duration.ofSeconds(1))).isEmpty();
    }

    @Test
    void theAnswerOfAnOlderLineSaysWhoseItIs() {
        String move = "Move-ClusterVirtualMachineRole SQL01 -Node HV02";
        bench.attempt(id).submit(move);
        bench.attempt(id).submit("'meanwhile'");
        bench.pass(Duration.ofMinutes(2));
        assertThat(shown()).hasSize(3).startsWith("meanwhile", "Done: " + move);
    }

    @Test
    void aPipeShowsAllInOneTableOnceTheLastHasArrived() {
        assertThat(after("Get-ClusterGroup *01 | Move-ClusterVirtualMachineRole", Duration.ofSeconds(1)))
                .isEmpty();
        bench.pass(Duration.ofMinutes(3));
        assertThat(shown()).singleElement().asString().contains("SQL01", "WEB01", "DC01", "FILE01");
    }

    @Test
    void aVariableTakesItInstead() {
        assertThat(after(
                        "$node = Suspend-ClusterNode HV02; \"$($node.Name) is $($node.State)\"", Duration.ofSeconds(1)))
                .containsExactly("HV02 is Paused");
    }

    @Test
    void thoseOfHyperVShowNothingUnlessAsked() {
        assertThat(after("Suspend-VM SQL01", Duration.ofSeconds(1))).isEmpty();
        assertThat(after("Resume-VM SQL01 -Passthru", Duration.ofSeconds(1)))
                .singleElement()
                .asString()
                .contains("SQL01 Running");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Move-ClusterGroup 'Cluster Group' -Node HV02 | Cluster Group HV02",
                "Stop-ClusterGroup SQL01 | SQL01 HV01 Offline",
                "Stop-ClusterResource 'Virtual Machine SQL01' | Virtual Machine SQL01 Offline SQL01",
                "Test-ClusterResourceFailure 'Virtual Machine SQL01' | Virtual Machine SQL01",
                "Suspend-ClusterNode HV02 -Drain | HV02 Paused",
                "Stop-ClusterNode HV02 | HV02 Down",
                "Move-ClusterSharedVolume CSV1 -Node HV02 | CSV1 Online HV02",
                "Suspend-ClusterResource CSV1 -RedirectedAccess | CSV1 Online",
                "Set-ClusterQuorum -NoWitness | CLU1",
                "Set-ClusterQuorum -FileShareWitness \\\\FS1\\Witness | File Share Witness",
                "Remove-ClusterGroup SQL01 -RemoveResources -Force; Add-ClusterVirtualMachineRole SQL01 | SQL01 HV01 Online",
                "Stop-Cluster -Force; Start-Cluster | CLU1",
                "New-VM NEW01 -ComputerName HV01 -Path CSV1 | NEW01 Off"
            })
    void eachShowsWhatItActedOn(String line, String shown) {
        assertThat(after(line, Duration.ofMinutes(5)))
                .last()
                .asString()
                .satisfies(text -> assertThat(text.replaceAll(" +", " ")).contains(shown));
    }

    @Test
    void aNodeIsShownAsItComesBack() {
        after("Stop-ClusterNode HV02", Duration.ofMinutes(5));
        assertThat(after("Start-ClusterNode HV02", Duration.ofSeconds(1)))
                .last()
                .asString()
                .contains("HV02 Up");
        after("Remove-ClusterNode HV02 -Force", Duration.ofMinutes(5));
        assertThat(after("Add-ClusterNode HV02", Duration.ofMinutes(1)))
                .last()
                .asString()
                .contains("HV02 Up");
    }
}
