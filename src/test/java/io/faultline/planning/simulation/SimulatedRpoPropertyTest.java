package io.faultline.planning.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.search.Assessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The simulation has the write peak of the calculation and no compression, and never loses more than was calculated.
@Tag("long")
class SimulatedRpoPropertyTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final String HOSTS = "windows: 2022, datacenterEdition: yes, domain: yes, hostMemory: 512GB, "
            + "vmMemory: 120GB, secondSiteHostMemory: 512GB, replicasSeeded: yes, buy: nothing, ";
    private static final String BASE = "hosts: 1, vmCount: 1, vmStorage: 2TB, secondSite: yes, secondSiteHosts: 1, "
            + "betweenSites: 100Mbit/s, azure: no, writes: 15MB/s, averageWrites: 200GB/day";

    private static Proof simulate(String rpo, String have, String workloads, int runs) {
        DesignResult design = ASSESSOR.assess(Scenario.of(
                        "test.yaml",
                        "format: faultline/scenario/1\nneeds: { siteDisaster: { rpo: " + rpo + ", rto: 4h } }\nhave: { "
                                + HOSTS + have + " }\n" + workloads))
                .recommended();
        return new Proof(design, ProductLimits.shipped(), runs, Proof.SEED).run();
    }

    @Test
    void aFailureStrikesAtTheWorstMomentOfTheCalculatedPeak() {
        Proof proof = simulate("30m", BASE + ", peakDuration: 30m", "", 2);
        List<Measured> runs = proof.evidence().getFirst().runs();

        assertThat(proof.fabric().text()).contains("compression: no");
        assertThat(proof.fabric()
                        .blueprint()
                        .state()
                        .replicas()
                        .current()
                        .getFirst()
                        .log()
                        .rate())
                .isCloseTo((200L << 30) / 86_400.0, within(2.0));
        assertThat(runs.getFirst().rpo()).isBetween(Duration.ofMinutes(19), Duration.parse("PT22M53S"));
        assertThat(runs.getFirst().done().getFirst().timed()).contains("Set-VMLoad", "-ChangeRate " + (15 << 20));
        assertThat(runs.getLast().rpo()).isLessThanOrEqualTo(Duration.ofMinutes(6));
    }

    @Test
    void theSweepOfAllFailuresHasTheSamePeak() {
        Proof proof = simulate("30m", BASE + ", peakDuration: 30m", "", 1);
        FailureRun run = FailureRunner.withReserve(proof.simulatedDesign())
                .failAtWorstMoment("Invoke-Fault -Site Site1", true)
                .finish();

        assertThat(run.interruptions())
                .extracting(Interruption::dataLoss)
                .containsExactly(proof.evidence().getFirst().runs().getFirst().rpo());
    }

    @Test
    void withoutADurationTheLongestTolerablePeakIsSimulated() {
        Measured worst =
                simulate("30m", BASE, "", 1).evidence().getFirst().runs().getFirst();

        assertThat(worst.rpo()).isBetween(Duration.ofMinutes(24), Duration.ofMinutes(30));
    }

    /// With the default of six transfers, the seventh VM would wait for the others, and lose more.
    @Test
    void aHostWithManyVmsSendsThemAllAtOnce() {
        Proof proof = simulate("30m", BASE.replace("vmCount: 1,", "vmCount: 7,"), "", 1);

        assertThat(proof.fabric().text()).contains("maximumActiveTransfers: 7");
        assertThat(proof.simulatedDesign().conditions())
                .anyMatch(condition -> condition.text().contains("7 VMs at a time (MaximumActiveTransfers)"));
        assertThat(proof.evidence().getFirst().runs()).allMatch(Measured::withinEstimate);
        assertThat(simulate("30m", BASE.replace("vmCount: 1,", "vmCount: 6,"), "", 1)
                        .fabric()
                        .text())
                .doesNotContain("maximumActiveTransfers");
    }

    @Test
    void theSimulatedRpoNeverExceedsTheCalculatedOne() {
        List<String> exceeded = new ArrayList<>();
        int withBacklog = 0;
        int withTwoFrequencies = 0;
        int seeds = Sweep.of(30, 300);
        for (int seed = 0; seed < seeds; seed++) {
            var random = new SplittableRandom(seed);
            // Few drawn scenarios have two frequencies, so every fifth is made for that.
            boolean strict = seed % 5 == 0;
            String have = strict ? fastLink(random) : have(random);
            String workloads = workloads(random, strict);
            String rpo = pick(random, "15m", "30m", "1h", "4h");
            DesignResult result = simulate(rpo, have, workloads, 4).simulatedDesign();
            withBacklog += WritePeak.occursIn(result.design()) ? 1 : 0;
            withTwoFrequencies += result.design().groupsWithLongerFrequency().size();
            for (RequirementVerdict verdict : result.requirements()) {
                Duration lost =
                        verdict.simulated().flatMap(run -> run.worstRpo()).orElse(Duration.ZERO);
                if (verdict.need() == Need.SITE_DISASTER
                        && verdict.expected()
                                .filter(bound -> lost.compareTo(bound.rpo()) > 0)
                                .isPresent()) {
                    exceeded.add("Seed " + seed + " loses " + lost + " of " + verdict.workload() + ", not "
                            + verdict.expected().orElseThrow().rpo() + ": " + rpo + ", " + have + " " + workloads
                            + "\n");
                }
            }
        }
        assertThat(exceeded).isEmpty();
        assertThat(withBacklog).isGreaterThan(seeds / 10);
        assertThat(withTwoFrequencies).isPositive();
    }

    /// The peak of 10 MB/s is 84 Mbit/s.
    private static String have(SplittableRandom random) {
        int hosts = random.nextInt(1, 5);
        String link = pick(random, "35", "45", "60", "75", "82", "90", "200", "1000") + "Mbit/s";
        return "hosts: " + hosts + (hosts > 1 ? ", oneCluster: yes, sharedStorage: yes" : "")
                + ", vmCount: " + random.nextInt(6, 31)
                + pick(random, "", ", vmStorage: 4TB")
                + pick(random, ", writes: 10MB/s", ", writes: 10MB/s", ", writes: 10MB/s", "")
                + pick(random, ", averageWrites: 50GB/day", ", averageWrites: 150GB/day", ", averageWrites: 3MB/s", "")
                + pick(random, "", ", peakDuration: " + random.nextInt(1, 121) + "m")
                + pick(random, "", "", "", ", replicationFrequency: 30s", ", replicationFrequency: 15m")
                + (random.nextInt(5) == 0
                        ? ", secondSite: no, azure: yes, toAzure: " + link
                        : ", secondSite: yes, secondSiteHosts: 2, azure: no, betweenSites: " + link);
    }

    private static String fastLink(SplittableRandom random) {
        return "hosts: 1, vmCount: " + random.nextInt(6, 31)
                + ", writes: 10MB/s, secondSite: yes, secondSiteHosts: 1, azure: no, betweenSites: "
                + random.nextInt(150, 600) + "Mbit/s";
    }

    private static String workloads(SplittableRandom random, boolean strict) {
        if (strict) {
            return "workloads: [{ name: Orders, vms: 2, writes: 2MB/s, needs: { siteDisaster: { rpo: 3m } } }]";
        }
        String writes = pick(random, "", ", writes: 200KB/s", ", writes: 2MB/s", ", writes: 6MB/s");
        String needs = pick(random, "", ", needs: { siteDisaster: { rpo: " + pick(random, "1m", "3m", "5m") + " } }");
        return random.nextInt(3) == 0
                ? ""
                : "workloads: [{ name: Orders, vms: " + random.nextInt(1, 5) + writes + needs + " }]";
    }

    private static String pick(SplittableRandom random, String... values) {
        return values[random.nextInt(values.length)];
    }
}
