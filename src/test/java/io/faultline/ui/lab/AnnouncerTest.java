package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.lab.Mode;
import io.faultline.ui.fabric.text.EventWords;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Announcements say what has changed, but do not answer a lab's questions.
@NullMarked
@Tag("long")
class AnnouncerTest {
    private final List<String> logged = new ArrayList<>();
    private final List<String> said = new ArrayList<>();
    private @Nullable Glance last;

    @ParameterizedTest
    @EnumSource(names = {"GUIDED", "CHALLENGE"})
    void theServerOfAFailedDriveIsNotAnnounced(Mode mode) {
        try (var seat = new ModeSeat("no-san", mode)) {
            Attempt attempt = listen(seat);
            Map<String, ?> values = attempt.variant().values();
            Object home = values.get("home");
            run(seat, "New-Cluster -Name CLU1 -Node HV01,HV02,HV03,HV04 -NoStorage", 60);
            run(seat, "Set-ClusterQuorum -FileShareWitness '\\\\NAS1\\Witness'", 5);
            run(seat, "Enable-ClusterStorageSpacesDirect -Confirm:$false", 300);
            var _ = attempt.skip("footprint");
            run(seat, "New-Volume -StoragePoolFriendlyName S2D* -FriendlyName V -FileSystem CSVFS_ReFS -Size 4TB", 60);
            run(
                    seat,
                    "Move-VMStorage APP01 -ComputerName " + home + " -DestinationStoragePath C:\\ClusterStorage\\V",
                    600);
            run(seat, "Add-ClusterVirtualMachineRole -VMName APP01", 5);
            var _ = attempt.skip("stays");
            run(seat, "Invoke-Fault -PowerLoss " + home, 480);
            assertThat(said).contains(home + " has drives that lost communication");
            said.clear();

            run(seat, "Repair-Fault -PowerLoss " + home, 900);

            assertThat(attempt.look().join().sheet().orElseThrow().open()).contains("drive");
            assertThat(said).noneMatch(text -> text.contains("lost communication"));
            assertThat(said).contains("A drive in the storage pool has failed");
        }
    }

    @Test
    void aFailoverIsAnnouncedWithoutItsDataLoss() {
        try (var seat = new ModeSeat("the-site-is-gone", Mode.GUIDED)) {
            Object vm = listen(seat).variant().values().get("plan.vm");
            run(seat, "Enable-VMReplication " + vm + " HV11 80 Kerberos -ComputerName HV01", 1);
            run(seat, "Start-VMInitialReplication " + vm + " -ComputerName HV01", 7200);
            run(seat, "Invoke-Fault -Site Lyon", 60);
            run(seat, "Start-VMFailover " + vm + " -ComputerName HV11 -Confirm:$false", 30);

            assertThat(said)
                    .anyMatch(text -> text.endsWith("failed over to its replica"))
                    .noneMatch(text -> text.contains("writes"));
            assertThat(logged)
                    .filteredOn(text -> text.contains("failed over to its replica"))
                    .isNotEmpty()
                    .allMatch(text -> text.endsWith("replica: the writes after the recovery point were lost"));
        }
    }

    @Test
    void aPartOfATaskIsAnnouncedAsAPart() {
        try (var seat = new ModeSeat("patch-a-host-without-downtime", Mode.GUIDED)) {
            Attempt attempt = listen(seat);
            Object node = attempt.variant().values().get("plan.patched");
            var _ = attempt.skip("stand-still");
            run(seat, "Suspend-ClusterNode " + node + " -Drain", 300);
            run(seat, "Install-HostUpdate " + node, 1800);
            run(seat, "Resume-ClusterNode " + node, 5);

            assertThat(said)
                    .noneMatch(text -> text.startsWith("Passed: Resume"))
                    .contains("Passed: Task 1 (part 1 of 2)");
        }
    }

    private Attempt listen(ModeSeat seat) {
        Attempt attempt = seat.learner(Purpose.PRACTICE);
        var announcer = new Announcer(attempt);
        attempt.subscribe(view -> {
            last = Glance.after(last, view);
            said.addAll(announcer.news(last));
            last.events().forEach(entry -> logged.add(EventWords.of(entry.event())));
        });
        return attempt;
    }

    private static void run(ModeSeat seat, String line, int seconds) {
        seat.run(line);
        seat.pass(Duration.ofSeconds(seconds));
    }
}
