package io.faultline.planning.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The pages for signing state what a design depends on, and ask only for what is missing.
class DesignConditionsTest {
    private static final String HOST = "unplannedHostFailure: yes";
    private static final String SAN = "hosts: 2, oneCluster: yes, sharedStorage: yes, witness: no";
    private static final String POOL = "hosts: 4, oneCluster: yes, sharedStorage: no";
    private static final String SITES = "windows: 2016, datacenterEdition: yes, hosts: 2, sharedStorage: yes, "
            + "secondSite: yes, secondSiteHosts: 2, copiedDisks: no, roundTrip: 2ms, witness: no, azure: no";

    private static Report report(String needs, String have) {
        return TestReports.of(
                TestReports.scenario("needs: {" + needs + "}\nhave: {" + have + "}"),
                Optional.empty(),
                DecisionNotes.NONE);
    }

    /// Returns what the signed part says about the chosen design.
    private static String summary(String needs, String have) {
        return report(needs, have).summary().stream()
                .filter(section -> !section.title().equals("Why this option"))
                .toList()
                .toString();
    }

    @Test
    void aWitnessComesWithItsPrerequisitesAndAlternative() {
        assertThat(report(HOST, SAN).details().toString())
                .contains("internet access", "a disk witness is equally suitable");
        assertThat(summary(HOST, SAN + ", witnessKind: disk"))
                .contains("Configure a disk witness")
                .doesNotContain("Azure", "equally suitable");
    }

    @Test
    void aShortenedDecisionTimeIsAConditionUnlessTheClusterIsStretched() {
        String needs = HOST + ", siteDisaster: {rpo: 0s, rto: 10m}";

        assertThat(summary(needs, SITES + ", buy: nothing"))
                .contains("Start the failover within 7 min", "at any hour")
                .doesNotContain("Third location");
        assertThat(summary(needs, SITES + ", stretched: yes"))
                .contains("Third location")
                .doesNotContain("at any hour", "disk witness");
    }

    @Test
    void aPoolAsksOnlyForItsUnknownPrerequisites() {
        String drives = "Does every server have local drives";
        String needs = HOST + ", noExternalSan: yes";

        assertThat(ReportMarkdown.write(report(needs, POOL))).contains(drives);
        assertThat(ReportMarkdown.write(report(needs, POOL + ", capacityDrives: 16, capacityDriveSize: 2TB")))
                .contains("How fast is the storage network")
                .doesNotContain(drives, "Is there shared storage");
        assertThat(ReportMarkdown.write(report(needs, POOL + ", capacityDrives: 2, capacityDriveSize: 2TB")))
                .contains("needs at least 4 capacity drives");
    }

    @Test
    void whatTheBillDoesNotSayAboutAPurchaseIsACondition() {
        Report pool = report(HOST + ", noExternalSan: yes", "hosts: 2, localDrives: no, vmStorage: 2TB, windows: 2025");
        Report newSite = report("siteDisaster: {rpo: 0s}", SAN + ", secondSite: no, azure: no");

        assertThat(DecisionReportTest.conditionsAndPrerequisites(pool))
                .anyMatch(line -> line.startsWith("Create the volumes as nested"))
                .noneMatch(line -> line.startsWith("Equip"));
        assertThat(DecisionReportTest.conditionsAndPrerequisites(newSite))
                .anyMatch(line -> line.contains("within a round trip"))
                .doesNotContain("Provide a second site.");
        assertThat(ReportMarkdown.write(newSite))
                .contains("Before this change: There is no second site.")
                .doesNotContain("already has hosts");
    }
}
