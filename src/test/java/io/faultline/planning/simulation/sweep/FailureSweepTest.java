package io.faultline.planning.simulation.sweep;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.cluster;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static io.faultline.planning.simulation.sweep.TestEnvironments.environment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.blueprint.Script;
import io.faultline.fabric.HostId;
import io.faultline.fabric.VmId;
import io.faultline.fabric.event.Event;
import io.faultline.fabric.event.VmEvent;
import io.faultline.fabric.vm.Vm;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.failure.SingleFailure.Kind;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.result.failure.VmOutcome.Target;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Run;
import io.faultline.testing.SharedAssessments;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureSweepTest {

    private static final String TIERS = """
            needs:
              unplannedHostFailure: { rto: 10m }
            workloads:
              - { name: Databases, match: 'sql*', needs: { unplannedHostFailure: { rto: 1m } } }
            """;

    private static final List<String> AWKWARD_NAMES =
            List.of("Bob's server", "Büro ‘Köln’", "a,b", "$web; 1", "-Force", "会計", "42", "#1 (old)");

    @Test
    void listsEachHostTheArrayAndTheOnlySite() {
        assertThat(sweep(cluster(2, 4), "").failures())
                .extracting(SingleFailure::title)
                .containsExactly(
                        "Host failure: esx0", "Host failure: esx1", "Storage failure: SAN1", "Site failure: Primary");
    }

    @Test
    void aHostFailureIsComparedWithTheTargetOfEachTier() {
        FailureSweep sweep = sweep(cluster(3, 12), TIERS + "have: { windows: 2025, sharedStorage: yes, witness: yes }");

        FailureResult result = sweep.run(sweep.failures().getFirst());

        assertThat(result.interrupted())
                .extracting(VmOutcome::vm, VmOutcome::tier, VmOutcome::target, VmOutcome::reason)
                .hasSize(4)
                .startsWith(tuple("SQL0", "Databases", Target.MISSED, "Misses the RTO of 1 min."))
                .contains(tuple("App 3", "Other VMs", Target.MET, ""));
        // 20 s of missed heartbeats, 240 s of resiliency period and 45 s of boot
        assertThat(result.longestRecovery().orElseThrow()).isBetween(Duration.ofSeconds(300), Duration.ofSeconds(310));
        assertThat(result.summary()).matches("4 VMs return within 5 min \\d s; 1 VM misses its target\\.");
    }

    @Test
    void vmsThatDoNotReturnHaveAReason() {
        var pinned = new InventoryVm.Settings(null, null, null, List.of("a"), List.of(), "", null);
        var local = new InventoryVm.Settings(false, null, null, List.of(), List.of(), "", null);
        var inventory = TestInventories.of(
                List.of(host("a", "Prod", 256), host("b", "Prod", 64), host("c", "Prod", 64)),
                List.of(
                        vm("Large", "a", 100),
                        vm("Small", "a", 8),
                        vm("Pinned", "a", 4 * GB, InventoryVm.Status.RUNNING, pinned),
                        vm("Local", "a", 4 * GB, InventoryVm.Status.RUNNING, local)));
        FailureSweep sweep = sweep(inventory, "");

        assertThat(sweep.run(new SingleFailure(Kind.HOST, "a")).interrupted())
                .extracting(VmOutcome::vm, VmOutcome::reason)
                .containsExactly(
                        tuple("Large", "No remaining node has 100 GB of free memory."),
                        tuple("Local", "It is not a clustered role, so no other host restarts it."),
                        tuple("Pinned", "None of its possible owners is left."),
                        tuple("Small", ""));
        assertThat(first(sweep, Kind.STORAGE).interrupted())
                .hasSize(3)
                .allMatch(vm -> vm.isLost() && vm.reason().equals("Its disks are on the failed storage."));
        assertThat(first(sweep, Kind.SITE).summary()).isEqualTo("4 VMs do not return.");
    }

    @Test
    void oneCommandFailsAllVolumesOfAnArray() {
        List<InventoryVm> vms = Stream.of("Gold 1", "Bob's, LUN")
                .map(volume -> new InventoryVm(
                        "On " + volume,
                        "a",
                        "",
                        InventoryVm.Status.RUNNING,
                        GB,
                        2,
                        new InventoryVm.Disks(GB, null, null, volume),
                        null,
                        "",
                        InventoryVm.Settings.UNKNOWN))
                .toList();

        FailureResult result = first(sweep(TestInventories.of(List.of(host("a", "Prod", 64)), vms), ""), Kind.STORAGE);

        assertThat(result.commands()).hasSize(1);
        assertThat(result.notReturning()).isEqualTo(2);
    }

    @Test
    void operatorsFailOverReplicasWhateverTheirNames() {
        FailureSweep sweep = new FailureSweep(replicated());

        for (Kind kind : List.of(Kind.SITE, Kind.STORAGE)) {
            FailureResult result = first(sweep, kind);
            assertThat(result.interrupted())
                    .as("%s", kind)
                    .allMatch(vm -> vm.isRecovered() && vm.host().equals("dr"))
                    .allSatisfy(vm -> assertThat(vm.dataLoss()).isBetween(Duration.ofSeconds(1), Duration.ofMinutes(6)))
                    .extracting(VmOutcome::vm)
                    .containsExactlyInAnyOrderElementsOf(AWKWARD_NAMES);
            assertThat(result.note()).contains("operator. The decision and the failover take 15 min.");
        }
    }

    @Test
    void everyResultAgreesWithAPlainRunOfItsCommands() {
        for (AnalysisSubject subject :
                List.of(AnalysisSubject.current(environment(cluster(3, 80), "")), replicated())) {
            FailureSweep sweep = new FailureSweep(subject);
            for (SingleFailure failure : sweep.failures().reversed()) {
                assertAgreesWithSimulate(subject, sweep.run(failure));
            }
        }
    }

    @Test
    void backupIsReportedAsNotSimulated() {
        Environment environment = environment(cluster(3, 6), """
                needs:
                  siteDisaster: { rpo: 2d, rto: 7d }
                have: { backupInterval: 1d, restoreTime: 8h }
                """);
        var subjects = List.of(AnalysisSubject.current(environment), recommended(environment));

        for (AnalysisSubject subject : subjects) {
            FailureResult result = first(new FailureSweep(subject), Kind.SITE);
            assertThat(result.summary()).isEqualTo("6 VMs need a recovery that is not simulated.");
            assertThat(result.note()).contains("Backup is not simulated (calculated: recovery in");
        }
    }

    @Test
    void aProposedPoolSurvivesADriveAndItsReplicasSurviveTheSite() {
        Environment environment = environment(cluster(3, 6), """
                needs:
                  unplannedHostFailure: { rto: 10m }
                  noExternalSan: yes
                  siteDisaster: { rpo: 20m, rto: 1h }
                have: { secondSite: yes, azure: no, roundTrip: 30ms, betweenSites: 1Gbit/s, writes: 1MB/s,
                  secondSiteHosts: 1, secondSiteHostMemory: 256GB, windows: 2025, secondSiteWindows: 2025 }
                """);
        AnalysisSubject design = recommended(environment);
        FailureSweep current = new FailureSweep(AnalysisSubject.current(environment));
        FailureSweep proposed = new FailureSweep(design);

        List<EquivalentFailures> rows = EquivalentFailures.align(List.of(current.failures(), proposed.failures()));
        FailureResult site = proposed.run(rows.getFirst().bySubject().getLast().orElseThrow());
        FailureResult drive = proposed.run(rows.get(2).bySubject().getLast().orElseThrow());

        assertThat(rows.get(1).bySubject().getFirst()).isEmpty();
        assertThat(rows.get(2).first().component()).isEqualTo("SAN1");
        assertThat(drive.failure().component()).startsWith("Drive ");
        assertThat(drive.summary()).isEqualTo("No VM is interrupted.");
        assertThat(site.interrupted()).hasSize(6).allMatch(vm -> vm.target() == Target.MET);
        assertAgreesWithSimulate(design, site);
    }

    @Test
    void anArrayThatStandsInForAPoolIsNotFailed() {
        Inventory plain = cluster(3, 6);
        var pooled = new InventoryCluster("Prod", Holdings.UNKNOWN, true, Map.of(), "");
        var subject = AnalysisSubject.current(environment(
                new Inventory(plain.source(), List.of(pooled), plain.hosts(), plain.vms(), List.of(), List.of()), ""));
        FailureSweep sweep = new FailureSweep(subject);

        assertThat(sweep.failures()).noneMatch(failure -> failure.kind() == Kind.STORAGE);
        assertThat(subject.whyWithout(new SingleFailure(Kind.STORAGE, "SAN1"))).startsWith("Not simulated");
        assertThat(first(sweep, Kind.HOST).note())
                .contains("stands in for the redundant storage", "Its drives are unknown.");
    }

    /// The oracle runs the blueprint from its start without snapshots, and reads only events and the final state.
    private static void assertAgreesWithSimulate(AnalysisSubject subject, FailureResult result) {
        String lines = result.commands().stream()
                .map(command ->
                        "  - " + ScenarioText.quoted("at " + command.at().micros() + "us " + command.text()))
                .collect(Collectors.joining("\n"));
        Run run = Rehearsal.run(Script.read(
                "oracle.yaml", "blueprint:\n" + subject.blueprint().indent(2) + "script:\n" + lines + "\n  - +20m\n"));
        SimTime failed = result.commands().getFirst().at();
        Map<String, String> returned = new TreeMap<>();
        for (Recorded<Event> event : run.events()) {
            if (event.event() instanceof VmEvent.VmHeartbeatOk(VmId vm, HostId host)) {
                returned.put(vm.title(), host + " " + event.at().microsSince(failed));
            }
        }
        long responding = run.state().vms().stream()
                .filter(Vm::heartbeatOk)
                .map(vm -> vm.id().title())
                .distinct()
                .count();

        assertThat(result.interrupted().stream()
                        .filter(VmOutcome::isRecovered)
                        .collect(Collectors.toMap(
                                VmOutcome::vm,
                                vm -> vm.host() + " "
                                        + SimTime.micros(vm.recovery().orElseThrow()))))
                .as(result.failure().title())
                .isEqualTo(returned);
        assertThat(result.notReturning()).as(result.failure().title()).isEqualTo(subject.vmCount() - responding);
    }

    private static AnalysisSubject replicated() {
        var settings = new InventoryVm.Settings(null, null, null, List.of(), List.of(), "dr", 300);
        return AnalysisSubject.current(environment(
                TestInventories.of(
                        List.of(host("10.0.0.1", "Prod", 256), host("hôte", "Prod", 256)),
                        AWKWARD_NAMES.stream()
                                .map(name -> vm(name, "10.0.0.1", 8 * GB, InventoryVm.Status.RUNNING, settings))
                                .toList()),
                ""));
    }

    private static AnalysisSubject recommended(Environment environment) {
        return AnalysisSubject.proposed(
                environment, SharedAssessments.of(environment.scenario()).recommended());
    }

    private static FailureSweep sweep(Inventory inventory, String scenario) {
        return new FailureSweep(AnalysisSubject.current(environment(inventory, scenario)));
    }

    private static FailureResult first(FailureSweep sweep, Kind kind) {
        return sweep.run(sweep.failures().stream()
                .filter(failure -> failure.kind() == kind)
                .findFirst()
                .orElseThrow());
    }
}
