package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.blueprint.ScriptLine;
import io.faultline.fabric.event.VmEvent.VmHeartbeatOk;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Run;
import io.faultline.spaces.Resiliency;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Designs live through accidents, and what is measured follows from the scenario.
class ProofTest {
    private static final Scenario HOST = Scenarios.of("""
            needs: { unplannedHostFailure: { rto: 5m } }
            have: { hosts: 4, sharedStorage: yes, guestBoot: 30s }
            """);
    private static final Scenario SITE = Scenarios.of("""
            needs: { siteDisaster: { rpo: 10m } }
            have: { secondSite: yes, betweenSites: 80Mbit/s, writes: 1MB/s, decision: 20m, guestBoot: 1m }
            """);

    private static List<Measured> runs(Scenario scenario, int runs, long seed) {
        return Scenarios.proof(scenario, runs, seed).run().evidence().getFirst().runs();
    }

    @Test
    void aClusterBringsVmsBackAfterSilenceWaitAndBoot() {
        assertThat(runs(HOST, 3, 1)).hasSize(3).allSatisfy(run -> {
            assertThat(run.rto()).contains(Duration.ofSeconds(20 + 240 + 30));
            assertThat(run.rpo()).isZero();
        });
    }

    @Test
    void aReplicaForgetsWhatWasWrittenSinceTheLastChangesArrived() {
        long interval = 300;
        double onItsWay = interval * 1.048576 * 8 / 80;
        assertThat(runs(SITE, 60, 1)).hasSize(60).allSatisfy(run -> {
            double into = run.accident().at().micros() / 1e6 % interval;
            double lost = into < onItsWay ? into + interval : into;
            assertThat(run.rpo().toMillis() / 1e3).isCloseTo(lost, org.assertj.core.data.Offset.offset(0.01));
            assertThat(run.rto()).contains(Duration.ofMinutes(20 + 1 + 1));
        });
    }

    @Test
    void aSiteIsLeftOnAnAgreedDayAndNothingIsLost() {
        var left = Scenarios.of("""
                needs: { plannedSiteMove: { rpo: 0s, rto: 1h } }
                have: { hosts: 3, secondSite: yes, betweenSites: 1Gbit/s, writes: 5MB/s, guestBoot: 1m }
                """);
        var evidence = Scenarios.proof(left, 4, 1).run().evidence().getFirst();
        assertThat(evidence.runs()).hasSize(4).allSatisfy(run -> {
            assertThat(run.done()).extracting(Outcome.Line::text).anyMatch(line -> line.contains(" -Prepare "));
            assertThat(run.rpo()).isZero();
            assertThat(run.rto().orElseThrow()).isBetween(Duration.ofMinutes(1), Duration.ofMinutes(2));
            assertThat(run.withinEstimate()).isTrue();
            assertThat(run.withinTargets()).isTrue();
        });
    }

    @ParameterizedTest
    @CsvSource({
        "4, mirrorAcceleratedParity, MIRROR_ACCELERATED_PARITY",
        "2, nestedMirrorAcceleratedParity, NESTED_MIRROR_ACCELERATED_PARITY"
    })
    void aDesignWithMirrorAcceleratedParityIsSimulatedOnSuchVolumes(int hosts, String value, Resiliency expected) {
        Proof proof = Scenarios.proof(Scenarios.of("""
                needs: { noExternalSan: yes, unplannedHostFailure: yes, plannedHostMaintenance: yes }
                have: { windows: 2022, hosts: %d, datacenterEdition: yes, localDrives: yes, capacityDrives: 6,
                        capacityDriveSize: 4TB, resiliency: %s }
                """.formatted(hosts, value)), 1, 1);

        assertThat(proof.fabric().blueprint().state().storage().disks())
                .isNotEmpty()
                .allMatch(disk -> disk.resiliency() == expected);
        assertThat(proof.run().evidence()).flatMap(Evidence::runs).isNotEmpty().allMatch(Measured::withinEstimate);
    }

    @Test
    void theSameSeedGivesTheSameRunsAndAnotherOneOthers() {
        assertThat(runs(SITE, 5, 7)).isEqualTo(runs(SITE, 5, 7)).isNotEqualTo(runs(SITE, 5, 8));
    }

    @Test
    void everyDesignHasTheSameAccidents() {
        Scenario azure = Scenarios.of("""
                needs: { siteDisaster: yes, unplannedHostFailure: yes }
                have: { secondSite: no, azure: yes, hosts: 4, sharedStorage: yes }
                """);
        assertThat(accidents(azure, Need.SITE_DISASTER)).isEqualTo(accidents(SITE, Need.SITE_DISASTER));
        assertThat(accidents(azure, Need.UNPLANNED_HOST_FAILURE))
                .isEqualTo(accidents(HOST, Need.UNPLANNED_HOST_FAILURE));
    }

    private static List<Accident> accidents(Scenario scenario, Need need) {
        return Scenarios.proof(scenario, 4, 1).run().evidence().stream()
                .flatMap(one -> one.runs().stream())
                .map(Measured::accident)
                .filter(accident -> accident.need() == need)
                .toList();
    }

    @Test
    void aRunCanBeTypedOnItsBlueprintAndEndsTheSame() {
        Proof proof = Scenarios.proof(SITE, 1, 3);
        Measured measured = proof.next().orElseThrow();
        Run typed = Rehearsal.run(
                proof.fabric().blueprint(),
                proof.fabric().blueprint().seed(),
                Stream.concat(
                                measured.done().stream()
                                        .map(line ->
                                                ScriptLine.of("at " + line.at().micros() + "us " + line.text())),
                                Stream.of(ScriptLine.of("settle")))
                        .toList());
        long back = typed.events().stream()
                .filter(one -> one.event() instanceof VmHeartbeatOk)
                .mapToLong(one -> one.at().micros())
                .max()
                .orElseThrow();
        assertThat(Duration.ofNanos((back - measured.accident().at().micros()) * 1_000))
                .isEqualTo(measured.rto().orElseThrow());
    }

    @Test
    void aVmThatNeverComesBackIsAResult() {
        Fabric alone =
                Fabric.of("hosts: [HV01]\nvms: [{ name: SQL01, on: HV01 }]\n", List.of(), Duration.ofMinutes(15));
        Outcome measured = new FailureRunner(alone.start().snapshot(), alone.decision(), Duration.ZERO)
                .failAtWorstMoment("Invoke-Fault -PowerLoss HV01", false)
                .finish()
                .outcome();
        assertThat(measured.rto()).isEqualTo(Optional.empty());
        assertThat(measured.vm()).isEqualTo("SQL01");
    }
}
