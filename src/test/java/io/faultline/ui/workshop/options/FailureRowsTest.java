package io.faultline.ui.workshop.options;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.Need;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.RequirementSummary;
import io.faultline.planning.result.WeakPoints;
import io.faultline.planning.result.diagram.DesignDiagram;
import io.faultline.planning.result.diagram.DesignDiagram.Role;
import io.faultline.planning.result.diagram.DesignDiagram.Site;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.failure.FailureImpact;
import io.faultline.planning.result.failure.FailureImpact.Basis;
import io.faultline.planning.result.failure.FailureImpact.Location;
import io.faultline.planning.result.failure.FailureImpact.Quorum;
import io.faultline.planning.result.verdict.RecoveryFigure;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import io.faultline.ui.workshop.flow.FlowFrame;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/// Selects every failure for each architecture, and compares the column and its diagram with the simulation.
class FailureRowsTest extends FlowFixture {

    private static final String NO_TARGET = "No target";
    private static final Pattern FIGURE = Pattern.compile("R[PT]O ((?:about )?\\d+ (?:s|min|h)\\b)");
    private static final String TWO_SITES = """
            needs: { unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { hosts: 3, vmCount: 12, vmMemory: 96GB, vmStorage: 2TB, sharedStorage: yes, witness: yes,
              secondSite: yes, azure: yes, roundTrip: 2ms, writes: 2MB/s, decision: 15m }
            target: { strategy: replace, architecture: %s }
            """;

    @Autowired
    FailureRowsTest(ApplicationContext beans) {
        super(beans);
    }

    @Test
    void aTwoNodePoolRestartsItsVmsWithoutATargetAndToleratesADrive() {
        Columns columns =
                agreeingColumns("""
                needs: { noExternalSan: yes }
                have: { windows: 2025, hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, datacenterEdition: yes,
                  localDrives: yes, storageNetwork: 10Gbit/s, witness: yes, capacityDrives: 4, capacityDriveSize: 4TB }
                """, FailedPart.HOST, FailedPart.STORAGE, FailedPart.WITNESS, FailedPart.SITE);

        assertThat(columns.of(FailedPart.HOST).text()).contains("3 of 6 VMs restart", "Simulated", NO_TARGET);
        assertThat(columns.of(FailedPart.STORAGE).text()).contains("All VMs keep running", "Simulated");
        assertThat(columns.of(FailedPart.STORAGE).diagram()).contains("Drive down");
        assertThat(columns.of(FailedPart.HOST).notCovered()).isEqualTo("site failure, data corruption");
    }

    @Test
    void aClusterOnOneArrayStaysDownWithoutIt() {
        Columns columns =
                agreeingColumns("""
                needs: { unplannedHostFailure: { rto: 10m } }
                have: { hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, sharedStorage: yes, witness: yes }
                """, FailedPart.HOST, FailedPart.STORAGE, FailedPart.WITNESS, FailedPart.SITE);

        assertThat(columns.of(FailedPart.HOST).text()).contains("3 of 6 VMs restart", "10 min");
        assertThat(columns.of(FailedPart.STORAGE).text()).contains("All VMs stay down");
        assertThat(columns.of(FailedPart.WITNESS).text()).contains("All VMs keep running");
    }

    @Test
    void standaloneHostsDoNotCoverTheirLocalDisks() {
        Columns columns = agreeingColumns("""
                needs: { storageMoveWithoutDowntime: yes }
                have: { hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, sharedStorage: no, oneCluster: no }
                """, FailedPart.HOST, FailedPart.STORAGE, FailedPart.SITE);
        assertThat(columns.of(FailedPart.HOST).notCovered())
                .isEqualTo("host failure, storage failure (3 VMs), site failure, data corruption");
    }

    @Test
    void replicasForAPlannedMoveAlsoCoverASiteFailureWithoutATarget() {
        Columns columns =
                agreeingColumns("""
                needs: { plannedSiteMove: yes }
                have: { hosts: 1, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, sharedStorage: no, secondSite: yes,
                        azure: no, betweenSites: 1Gbit/s, writes: 2MB/s }
                """, FailedPart.HOST, FailedPart.STORAGE, FailedPart.WAN_LINK, FailedPart.SITE);
        assertThat(columns.of(FailedPart.SITE).text()).contains("All VMs fail over", NO_TARGET);
        assertThat(columns.of(FailedPart.SITE).notCovered()).isEqualTo("data corruption");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void vmsThatStayDownAreMarkedOnlyIfNoneOfThemHasATarget(boolean secondSite) {
        String yaml = """
                needs: { siteDisaster: { rpo: 15m, rto: 4h } }
                have: { hosts: 1, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, azure: no, writes: 2MB/s, %s }
                workloads: [{ name: Test, vms: 2, memory: 16GB, needs: { siteDisaster: exempt } }]
                """.formatted(secondSite ? "secondSite: yes, betweenSites: 1Gbit/s" : "secondSite: no, buy: []");
        SimulatedBrowser browser = advisor(AnswerFixture.scenario(yaml), FlowStep.OPTIONS);
        awaitSimulation(browser);

        String text = select(browser, FailedPart.SITE).text();

        assertThat(text).contains("stay down");
        assertThat(text.contains("stay down (no target)")).as(text).isEqualTo(secondSite);
    }

    @Test
    void aStretchClusterThatKeepsItsOnlyArrayStaysDownWithoutIt() {
        String yaml = """
                needs: { unplannedHostFailure: yes }
                have: { hosts: 2, hostMemory: 256GB, vmCount: 6, vmMemory: 48GB, sharedStorage: yes, witness: yes,
                        secondSite: yes, stretched: yes, oneCluster: yes, secondSiteHosts: 2 }
                """;
        Columns columns = agreeingColumns(
                yaml, FailedPart.HOST, FailedPart.STORAGE, FailedPart.WITNESS, FailedPart.WAN_LINK, FailedPart.SITE);
        assertThat(columns.of(FailedPart.STORAGE).text()).contains("All VMs stay down");
        assertThat(columns.of(FailedPart.STORAGE).notCovered()).startsWith("SAN failure");
        assertThat(columns.of(FailedPart.SITE).impact().reason()).contains("assumed to survive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"clusterWithReplica", "siteRecovery", "stretchCluster", "storageReplica", "campusCluster"})
    void aFastGroupDoesNotStandForSlowerVms(String architecture) {
        String groups = """
                workloads:
                  - { name: Directory, kind: domainController, vms: 2, memory: 16GB, applicationReplication: yes }
                  - { name: Files, vms: 10, memory: 80GB }
                """;
        String yaml = TWO_SITES.formatted(architecture) + groups;
        if (architecture.equals("campusCluster")) {
            yaml = yaml.replace("sharedStorage: yes", "sharedStorage: no").replace("2ms", "1ms");
        }
        SimulatedBrowser browser = advisor(AnswerFixture.scenario(yaml), FlowStep.OPTIONS);
        awaitSimulation(browser);

        for (FailedPart part : List.of(FailedPart.HOST, FailedPart.SITE)) {
            Column column = select(browser, part);
            assertTimes(design(browser), part, column, part.title());
        }
        if (architecture.equals("clusterWithReplica")) {
            assertThat(goTo(browser, FlowStep.DECISION).text()).contains("Site failure: Files: RPO");
        }
    }

    @Test
    void anArrayFailureIsAnOutageWithReplica() {
        Column storage = twoSites("clusterWithReplica").of(FailedPart.STORAGE);

        assertThat(storage.text()).contains("All VMs fail over to Secondary", "Simulated", NO_TARGET);
        assertThat(storage.times()).containsExactly("about 9 min", "about 17 min");
    }

    @Test
    void anArrayFailureIsAnOutageWithSiteRecovery() {
        Column storage = twoSites("siteRecovery").of(FailedPart.STORAGE);

        assertThat(storage.text()).contains("All VMs fail over to Azure", NO_TARGET);
    }

    @Test
    void eitherSiteOfAStretchClusterMayKeepQuorumWithoutItsLink() {
        Columns columns = twoSites("stretchCluster");

        assertThat(columns.of(FailedPart.STORAGE).text()).doesNotContain("keep running");
        assertThat(columns.of(FailedPart.WAN_LINK).text()).contains("6 of 12 VMs restart; either site may win");
        assertThat(columns.of(FailedPart.WAN_LINK).diagram()).contains("VMs run at Primary", "No VM runs at Secondary");
        assertThat(columns.of(FailedPart.HOST).text()).contains("3 of 12 VMs restart");
        assertThat(columns.of(FailedPart.SITE).diagram()).contains("No VM runs at Primary", "VMs run at Secondary");
    }

    @Test
    void storageReplicaIsMarkedAsCalculatedAndSaysWhy() {
        SimulatedBrowser browser =
                advisor(AnswerFixture.scenario(TWO_SITES.formatted("storageReplica")), FlowStep.OPTIONS);
        Column site = select(browser, FailedPart.SITE);

        assertAgreement(design(browser), FailedPart.SITE, site);
        assertThat(site.text()).contains("Calculated").doesNotContain("Simulated");
        assertThat(browser.press("Calculated: " + design(browser).name()).text())
                .contains(site.impact().reason());
    }

    /// What the selected column shows for one failure.
    ///
    /// @param drawings the SVG of each site
    private record Column(
            FailureImpact impact,
            String text,

            List<String> times,
            String diagram,
            List<String> drawings,
            String notCovered) {}

    private record Columns(Map<FailedPart, Column> byFailure) {

        Column of(FailedPart part) {
            return Objects.requireNonNull(byFailure.get(part));
        }
    }

    private Columns twoSites(String architecture) {
        return agreeingColumns(
                TWO_SITES.formatted(architecture),
                FailedPart.HOST,
                FailedPart.STORAGE,
                FailedPart.WITNESS,
                FailedPart.WAN_LINK,
                FailedPart.SITE);
    }

    private Columns agreeingColumns(String yaml, FailedPart... offered) {
        SimulatedBrowser browser = advisor(AnswerFixture.scenario(yaml), FlowStep.OPTIONS);
        assertThat(FailedPart.values())
                .filteredOn(part -> part != FailedPart.NONE && part.existsIn(design(browser)))
                .containsExactly(offered);
        awaitSimulation(browser);
        Map<FailedPart, Column> columns = new EnumMap<>(FailedPart.class);
        for (FailedPart part : offered) {
            Column column = select(browser, part);
            assertAgreement(design(browser), part, column);
            columns.put(part, column);
        }
        return new Columns(columns);
    }

    private static DesignResult design(SimulatedBrowser browser) {
        return state(browser).selectedDesign().orElseThrow();
    }

    private static Column select(SimulatedBrowser browser, FailedPart part) {
        act(browser, state -> state.selectFailure(part.name()))
                .await(() -> assertThat(browser.texts(".selected .impact-line progress"))
                        .isEmpty());
        List<String> drawings = browser.onView(
                FlowFrame.class,
                frame -> Screens.all(frame, ColumnHeader.class).stream()
                        .filter(header -> header.hasClassName("selected"))
                        .flatMap(header -> Screens.all(header, Div.class).stream())
                        .filter(div -> div.hasClassName("diagram-drawing"))
                        .map(div -> div.getElement().getProperty("innerHTML"))
                        .toList());
        String cells = String.join("; ", browser.texts(".is-pictured .selected"));
        return new Column(
                design(browser).impact(part.kind().orElseThrow()).orElseThrow(),
                browser.texts(".selected .impact-line").getFirst() + " " + browser.texts(".is-pictured .row-header")
                        + cells,
                FIGURE.matcher(cells).results().map(figure -> figure.group(1)).toList(),
                browser.attributes(".selected .architecture-diagram", "aria-label")
                        .getFirst(),
                drawings,
                String.join(", ", design(browser).notCovered()));
    }

    private static void assertAgreement(DesignResult design, FailedPart part, Column column) {
        FailureImpact impact = column.impact();
        String where = design.name() + ", " + part;
        assertThat(impact.basis()).as(where).isNotEqualTo(Basis.UNAVAILABLE);
        assertThat(column.text()).as(where).contains(impact.basis() == Basis.SIMULATED ? "Simulated" : "Calculated");

        assertThat(column.text().contains("keep running"))
                .as(where)
                .isEqualTo(impact.stopped().isEmpty());
        assertThat(column.text().contains("stay down")).as(where).isEqualTo(impact.count(Location.NOWHERE) > 0);
        assertTimes(design, part, column, where);
        assertDiagram(design, column, where);
        assertGapsAndRisks(design, part, column, where);
    }

    /// The row and the record's risks name a failure only if VMs stay down after it.
    private static void assertGapsAndRisks(DesignResult design, FailedPart part, Column column, String where) {
        int down = column.impact().count(Location.NOWHERE);
        String name = part == FailedPart.STORAGE ? "(SAN|file server|storage)" : part.title();
        assertThat(column.notCovered().matches("(?i).*" + name + " failure.*"))
                .as(where + ": " + column.notCovered())
                .isEqualTo(down > 0);
        String risks = String.join(
                " ", new WeakPoints(design, List.of()).rank(List.of()).signed());
        if (down == 0 && part == FailedPart.HOST) {
            assertThat(risks).as(where).doesNotContain("plans no restart");
        } else if (down == 0 && part == FailedPart.SITE) {
            assertThat(risks).as(where).doesNotContain("no recovery planned");
        } else if (part == FailedPart.STORAGE && risks.matches(".*Single (SAN|file server).*")) {
            assertThat(column.impact().stopped()).as(where).isNotEmpty();
            assertThat(risks.contains("can be failed over"))
                    .as(where)
                    .isEqualTo(down < column.impact().stopped().size());
        }
    }

    private static void assertTimes(DesignResult design, FailedPart part, Column column, String where) {
        FailureImpact impact = column.impact();
        if (impact.count(Location.NOWHERE) == impact.stopped().size()) {
            assertThat(column.times()).as(where).isEmpty();
        } else if (part.need().flatMap(design::requirement).isEmpty()) {
            var measured = new RecoveryFigure(impact.downtime().orElseThrow(), Optional.empty(), true);
            // VMs that change their site take as long as after a site failure.
            boolean changesSite = part == FailedPart.WAN_LINK
                    || impact.count(Location.SECOND_SITE) + impact.count(Location.AZURE) > 0;
            RecoveryFigure expected = design.requirement(Need.SITE_DISASTER)
                    .flatMap(RequirementSummary::rto)
                    .filter(_ -> changesSite)
                    .orElse(measured);
            assertThat(column.times().getLast()).as(where).isEqualTo(expected.text());
        }
        Optional<RequirementSummary> required = part.need().flatMap(design::requirement);
        if (required.isEmpty()) {
            assertThat(column.text()).as(where).containsAnyOf(NO_TARGET, "No external SAN");
            return;
        }
        // The record shows the worst case, so the column must show it too and never exceed it.
        RecoveryFigure rpo = required.orElseThrow().rpo().orElseThrow();
        RecoveryFigure rto = required.orElseThrow().rto().orElseThrow();
        assertThat(impact.dataLoss().orElseThrow()).as(where).isLessThanOrEqualTo(rpo.value());
        assertThat(impact.downtime().orElseThrow()).as(where).isLessThanOrEqualTo(rto.value());
        assertThat(column.times()).as(where).contains(rto.text());
        if (rpo.value().isPositive()) {
            assertThat(column.times()).as(where).contains(rpo.text());
        }
    }

    private static void assertDiagram(DesignResult design, Column column, String where) {
        FailureImpact impact = column.impact();
        DesignDiagram diagram = DesignDiagram.of(design);
        int untouched = impact.runningVms() - impact.stopped().size();
        boolean anyRunning = false;
        for (int index = 0; index < column.drawings().size(); index++) {
            Site site = diagram.sites().get(index);
            boolean drawn = column.drawings().get(index).contains("shape-running");
            int arrived = switch (site.role()) {
                case PRIMARY -> impact.count(Location.PRIMARY_SITE);
                case SECOND -> impact.count(Location.SECOND_SITE);
                case AZURE -> impact.count(Location.AZURE);
                case BACKUP -> 0;
            };
            // The VMs of a stretch cluster that keep running can be at either site.
            if (!diagram.stretched() || untouched == 0 || arrived > 0) {
                assertThat(drawn)
                        .as(where + " at " + site.name())
                        .isEqualTo(arrived > 0 || (site.role() == Role.PRIMARY && untouched > 0));
            }
            assertThat(column.diagram().contains("VMs run at " + site.name()))
                    .as(where)
                    .isEqualTo(drawn);
            Quorum own = site.role() == Role.PRIMARY ? Quorum.PRIMARY_SITE : Quorum.SECOND_SITE;
            assertThat(column.diagram().contains(site.name() + " keeps quorum"))
                    .as(where)
                    .isEqualTo(diagram.stretched() && impact.quorum() == own);
            anyRunning |= drawn;
        }
        assertThat(anyRunning).as(where).isEqualTo(impact.count(Location.NOWHERE) < impact.runningVms());
        assertThat(column.diagram().contains("Quorum is lost")).as(where).isEqualTo(impact.quorum() == Quorum.LOST);
    }

    @Test
    void aStorageFailureCanLoseAsMuchAsTheSiteFailureWithTheSameReplicas() {
        SimulatedBrowser browser =
                advisor(AnswerFixture.scenario(TWO_SITES.formatted("clusterWithReplica")), FlowStep.OPTIONS);
        awaitSimulation(browser);

        assertThat(select(browser, FailedPart.SITE).times()).startsWith("about 9 min");
        assertThat(select(browser, FailedPart.STORAGE).times()).startsWith("about 9 min");
    }
}
