package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.workshop.ImportTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every amount of storage in a record is a step of a chain, in that step's unit, or says what else it is.
@NullMarked
class StorageAmountsTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final Pattern AMOUNT = Pattern.compile("\\d[\\d,]*(?:\\.\\d+)? (?:TB|TiB|GiB)");

    /// What is sold, and is therefore decimal. `#` stands for the amount.
    private static final Pattern SOLD = Pattern.compile("#( more)? usable, local RAID|# as drives are sold"
            + "|#,? (SSD|HDD)|capacity drives of #|drive size \\| #|# is 0\\.91 TiB|# of memory|# \\(decimal\\)");

    /// Binary amounts that are a part of a step, or a capacity beside the chain.
    private static final Pattern OTHER = Pattern.compile(
            "# (growth|headroom|copies|recovery points)"
                    + "|# (of data per host|on each|on DR|in use|raw|of reserve|usable|of volumes|in total|in \\d+ volume)"
                    + "|# (more free space|free beside|after it|in normal operation)"
                    + "|(host stores up to|host has|each host needs at least|would require: Provide at least|pool holds|would take|1 TB is) #|TB \\(#\\)");

    private static final String SITE =
            "needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }\n";
    private static final String VMS = "have: { vmCount: 92, vcpus: 300, vmMemory: 700GB, vmStorage: 32.8TB,"
            + " writes: 20MB/s, azure: no, domain: yes, ";
    private static final String OWNED = "hosts: 4, hostMemory: 512GB, sharedStorage: yes, oneCluster: yes, ";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "needs: { unplannedHostFailure: { rpo: 15m, rto: 2h } }\n"
                        + "have: { vmCount: 6, vcpus: 16, vmMemory: 80GB, vmStorage: 3TB, domain: yes }",
                SITE + VMS + "growthPercent: 20, secondSite: no }\ntarget: { strategy: replace, storage: shared }",
                SITE + VMS + "growthPercent: 20, secondSite: no }\ntarget: { strategy: replace, storage: s2d }",
                SITE + VMS + OWNED + "secondSite: yes, secondSiteHosts: 2, secondSiteHostMemory: 512GB,"
                        + " secondSiteStorage: 24TB, betweenSites: 1Gbit/s }",
                "needs: { siteDisaster: { rpo: 0s, rto: 10m } }\n" + VMS + OWNED
                        + "secondSite: yes, secondSiteHosts: 4, secondSiteHostMemory: 512GB, secondSiteStorage: 36TB,"
                        + " betweenSites: 10Gbit/s, roundTrip: 2ms }"
            })
    void inAScenario(String yaml) {
        assertThat(unexplained(TestReports.scenario(yaml), Optional.empty())).isEmpty();
    }

    @Test
    void inAnImportedInventory() {
        var environment = TestInventories.environment(
                TestInventories.cluster(4, 60), SITE + "have: { writes: 5MB/s, growthPercent: 20, azure: no }");
        var findings = TestReports.findings(environment, SizingFigures.of(environment, ASSESSOR), List.of(), List.of());

        assertThat(ImportTotals.of(environment))
                .containsEntry("VM disks", "5.9 TiB")
                .containsEntry("VM memory", "480 GB");
        assertThat(unexplained(environment.scenario(), Optional.of(findings))).isEmpty();
    }

    @Test
    void aBinaryAmountWrittenAsTbIsFound() {
        Set<String> steps = Set.of("32.8 TiB", "36.1 TB");

        assertThat(unexplained("Seed 32.8 TiB, or 36.1 TB.", steps)).isEmpty();
        assertThat(unexplained("Seed 32.8 TB.", steps)).hasSize(1);
        assertThat(unexplained("A host stores up to 3 TB.", steps)).hasSize(1);
    }

    private static List<String> unexplained(Scenario scenario, Optional<EnvironmentFindings> findings) {
        List<DesignResult> designs = ASSESSOR.assess(scenario).allDesigns();
        Set<String> steps = designs.stream()
                .flatMap(design -> design.figures().storage().stream())
                .flatMap(chain -> chain.rows().stream())
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        assertThat(steps).isNotEmpty();
        Report record =
                TestReports.write(scenario, designs, 0, Optional.empty(), List.of(), findings, DecisionNotes.NONE);
        return unexplained(ReportMarkdown.write(record).replace("\\", ""), steps);
    }

    private static List<String> unexplained(String text, Set<String> steps) {
        List<String> found = new ArrayList<>();
        Matcher amount = AMOUNT.matcher(text);
        while (amount.find()) {
            String context = text.substring(Math.max(0, amount.start() - 50), amount.start()) + "#"
                    + text.substring(amount.end(), Math.min(text.length(), amount.end() + 40));
            Pattern labels = amount.group().endsWith("iB") ? OTHER : SOLD;
            if (!steps.contains(amount.group()) && !labels.matcher(context).find()) {
                found.add(amount.group() + ": " + context);
            }
        }
        return found;
    }
}
