package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.audit.CustomerGenerator;
import io.faultline.planning.assessment.purchase.Purchases;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.simulation.RandomScenarios;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Varies the targets and sites of generated workloads, two thirds of them without hosts.
@Tag("long")
class ArchitecturePropertiesTest {
    private static final List<String> RPOS = List.of("0s", "1m", "15m", "4h", "24h");
    private static final List<String> RTOS = List.of("3m", "10m", "30m", "2h", "8h", "3d");

    static LongStream seeds() {
        return LongStream.range(0, Sweep.of(5, 150));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLooserTargetNeverGetsAMoreComplexArchitecture(long seed) {
        var random = new SplittableRandom(seed);
        String have = environment(seed, random);
        int[] targets = {0, 0, 0, 0};
        int previous = Integer.MAX_VALUE;
        int met = 0;
        for (int step = 0; step < 7; step++) {
            DesignResult design = ASSESSOR.assess(scenario(targets, have)).recommended();
            if (design.state().compareTo(VerdictState.UNKNOWN) < 0) {
                assertThat(complexity(design))
                        .as("%s for %s with %s", design.title(), Arrays.toString(targets), have)
                        .isLessThanOrEqualTo(previous);
                previous = complexity(design);
                met++;
            }
            Arrays.setAll(targets, index -> targets[index] + random.nextInt(3));
        }
        assertThat(met).as(have).isGreaterThan(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aProposalEnteredAsOwnedHardwareIsMetWithNothingToBuy(long seed) {
        var random = new SplittableRandom(seed);
        String have = environment(seed, random);
        int[] targets = {
            random.nextInt(5),
            random.nextInt(6),
            random.nextInt(have.contains("roundTrip: 12ms") ? 1 : 0, 5),
            random.nextInt(1, 6)
        };
        DesignResult proposal = ASSESSOR.assess(scenario(targets, have)).recommended();
        Scenario built = proposal.design().scenario().withTarget(TargetHardware.NONE);
        for (BillLine purchase : Purchases.of(proposal.design(), proposal.changes())) {
            // Only the bill has the size of the volumes for existing hosts at the second site.
            if (!purchase.primarySite()
                    && purchase.kind().unit().equals("TB")
                    && !built.have().has(SECOND_SITE_STORAGE)) {
                built = built.with("secondSiteStorage", purchase.quantity() + "TB");
            }
        }
        String text = ScenarioText.of(built);

        DesignResult owned = ASSESSOR.assess(Scenario.of("owned.yaml", text)).recommended();

        // No key states the update or the racks of a campus cluster, and its round trip of 1 ms leaves no margin.
        boolean campus = owned.design().topology().campus();
        // Nor does a key say that replication has priority over backups on the same link, or how a daily RPO counts,
        // that Microsoft has confirmed a version for Site Recovery, or that the initial replication runs in batches.
        List<String> unstated = proposal.limits().stream()
                .map(Check::rule)
                .filter(List.of("DBK-007", "DTG-006", "DPR-015", "DST-024")::contains)
                .toList();
        assertThat(owned.requirements().stream()
                        .flatMap(verdict -> verdict.trace().stream())
                        .filter(Check::isLimit)
                        .map(Check::rule)
                        .filter(rule -> !unstated.contains(rule))
                        .distinct())
                .as(text)
                .containsExactlyElementsOf(campus ? List.of("DST-016", "DST-017", "DRP-004") : List.of());
        assertThat(owned.requirements())
                .as(text)
                .allMatch(verdict -> verdict.conditions().isEmpty());
        assertThat(owned.state())
                .as("%s %s %s for %s", owned.title(), Assessments.changes(owned), Assessments.questions(owned), text)
                .isEqualTo(campus || !unstated.isEmpty() ? VerdictState.MET_IF : VerdictState.MET);
        assertThat(owned.architecture().type())
                .as(text)
                .isEqualTo(proposal.architecture().type());
        assertThat(Purchases.of(owned.design(), owned.changes()))
                .as(text)
                .allMatch(purchase -> purchase.kind() == PurchaseKind.AZURE_PROTECTION);
    }

    private static int complexity(DesignResult design) {
        return switch (design.architecture().type()) {
            case STANDALONE -> 0;
            case REPLICA_PAIR -> 1;
            case SHARED_STORAGE_CLUSTER, S2D_CLUSTER -> 2;
            case CLUSTER_WITH_REPLICA, SITE_RECOVERY, APPLICATION_REPLICATION ->
                design.design().topology().clustered() ? 3 : 1;
            case CAMPUS_CLUSTER -> 4;
            case STORAGE_REPLICA -> 5;
            case STRETCH_CLUSTER -> 6;
        };
    }

    private static Scenario scenario(int[] targets, String have) {
        return ArchitectureChoiceTest.scenario(
                "unplannedHostFailure: { rpo: %s, rto: %s }, siteDisaster: { rpo: %s, rto: %s }"
                        .formatted(
                                at(RPOS, targets[0]), at(RTOS, targets[1]), at(RPOS, targets[2]), at(RTOS, targets[3])),
                have,
                "");
    }

    private static String at(List<String> values, int index) {
        return values.get(Math.min(index, values.size() - 1));
    }

    private static String environment(long seed, SplittableRandom random) {
        int vms = CustomerGenerator.draw(seed).vms().size();
        boolean san = random.nextBoolean();
        boolean secondSite = random.nextBoolean();
        String have =
                "domain: yes, %s, sharedStorage: %s, azure: %s, toAzure: 1Gbit/s, restoreHosts: %s, secondSite: %s"
                        .formatted(
                                RandomScenarios.workload(seed),
                                san,
                                random.nextBoolean(),
                                random.nextBoolean(),
                                secondSite);
        if (secondSite) {
            have += ", betweenSites: 10Gbit/s, roundTrip: " + at(List.of("1ms", "3ms", "12ms"), random.nextInt(3));
        }
        if (random.nextInt(3) == 0) {
            have +=
                    ", windows: 2025, datacenterEdition: yes, processors: Ice Lake, storageNetwork: 10GbE, localDrives: no, hostCores: 32, hostMemory: 512GB, oneCluster: %s, hosts: %s"
                                    .formatted(san, 2 + vms / 40)
                            + (secondSite
                                    ? ", secondSiteHosts: 2, secondSiteHostMemory: 512GB, secondSiteHostCores: 32"
                                    : "");
        }
        return have;
    }
}
