package io.faultline.ui.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Decision;
import io.faultline.planning.workshop.link.Decision.Worst;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.planning.workshop.link.Packed;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.record.Revisited;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What one takes along of an answer, and what it says when it is opened again.
@ViewPackages(classes = RecordTest.class)
@Tag("long")
class RecordTest extends BrowserlessTest {

    private static final LocalDate THEN = LocalDate.of(2026, 12, 3);

    private final DesignSelection selection = AnswerFixture.calculated(Founding.SITE_DISASTER.scenario());
    private final Decision decision = Decision.of(selection.design(), THEN)
            .said("It is there already.", "Ada, Grace", "Too late for us.", Optional.of(LocalDate.of(2027, 6, 15)));

    private static String markdown(DesignSelection of, Decision said) {
        return ReportMarkdown.write(of.report(said.notes()));
    }

    @Test
    void aRecordHasEachPartThatARoomAsksFor() {
        assertThat(markdown(selection, decision))
                .containsSubsequence(
                        "# Hosts with Replica",
                        "## Decision",
                        "> It is there already.",
                        "Decided by Ada, Grace on 3 December 2026.",
                        "Review on 15 June 2027.",
                        "```mermaid",
                        "| Site failure | RPO 15 min, RTO 1 h | Hyper-V Replica: RPO",
                        "calculated, not simulated",
                        "## Objections",
                        "> Too late for us.",
                        "## Design",
                        "### Reasons",
                        "## Requirements and results",
                        "No random failures were simulated",
                        "| Site failure (Hyper-V Replica) | RPO 15 min, RTO 1 h |",
                        "## Sizing",
                        "## Assumptions",
                        "## Weakest points",
                        "## Options",
                        "| Hosts with Replica (selected) |",
                        "- <https://learn.microsoft.com/");
    }

    @Test
    void theEvidenceNamesItsSeedAndTheWorstRun() {
        while (selection.proof().isEmpty()) {
            selection.analysis().step();
        }
        assertThat(markdown(selection, decision))
                .contains(
                        "RTO 16 min 45 s. Highest in 20 random runs",
                        "random seed 1",
                        "### Assumed values",
                        "### Limits of this design");
    }

    @Test
    void theScenarioComesAlongAndBringsTheAnswerBack() {
        var scenario = Founding.PAYROLL.scenario().withOff(List.of("BK-001"));
        var text = markdown(AnswerFixture.calculated(scenario), Decision.NONE);
        var yaml = text.substring(text.indexOf("```yaml") + 8, text.lastIndexOf("```"));
        assertThat(Scenario.of("decision.md", yaml)).isEqualTo(scenario);
        assertThat(text)
                .contains("## Processors", "- Intel Ice Lake to Intel Cascade Lake: ", "## Quorum votes")
                .contains(
                        "## Disabled rules\n\n- BK-001: High availability and replication do not replace backups. It applies to this scenario.")
                .doesNotContain("(BK-001)");
    }

    @Test
    void whatPeopleWriteStaysText() {
        var said = decision.said(
                "<b>Now</b> | *all*\n\n# No heading\n- no list\n1. nor this", "[A](http://b)", "", Optional.empty());
        assertThat(markdown(selection, said))
                .contains("> \\<b\\>Now\\</b\\> \\| \\*all\\*")
                .contains("> \\# No heading")
                .contains("> \\- no list")
                .contains("> 1\\. nor this")
                .contains("Decided by \\[A\\](http://b)");
    }

    @Test
    void aDecisionGoesThroughItsAddress() {
        var measured = new Decision(
                decision.design(),
                decision.key(),
                decision.verdicts(),
                "Zürich – “so”\nand so",
                "",
                "",
                Optional.empty(),
                decision.review(),
                Map.of(
                        Need.SITE_DISASTER, new Worst(Optional.of(Duration.ofSeconds(945)), Duration.ofSeconds(301)),
                        Need.UNPLANNED_HOST_FAILURE, new Worst(Optional.empty(), Duration.ZERO)));
        assertThat(Decision.read(measured.text())).contains(measured);
        assertThat(Decision.read("damaged")).isEmpty();
        assertThat(Decision.read(Packed.of("{}"))).contains(Decision.NONE);
    }

    @Test
    void aRewordedTitleIsNoChangedDecision() {
        var reworded = recorded("A title that no release has used", decision.key(), decision.verdicts(), Map.of());
        assertThat(revisit(Decision.read(reworded.text()).orElseThrow(), decision))
                .startsWith("Recorded on 3 December 2026 and reassessed now: the decision is unchanged.")
                .doesNotContain("no longer proposed");
    }

    @Test
    void aRecordThatIsOpenedAgainSaysWhatHasChanged() {
        var then = recorded(
                decision.design(), decision.key(), Map.of(Need.SITE_DISASTER, VerdictState.NOT_MET), worst(60));
        var now = recorded(decision.design(), decision.key(), Map.of(Need.SITE_DISASTER, VerdictState.MET), worst(90));
        assertThat(revisit(then, now))
                .contains(
                        "the result has changed.",
                        "Site failure was “Not met” and is now “Met”.",
                        "Site failure: the simulated result changed from “RPO 0 s, RTO 1 min” to “RPO 0 s, RTO 1 min 30 s”.");
    }

    @Test
    void aLinkSelectsByItsKeyAndWithoutOneByItsAim() {
        var other = selection.select(1);
        var link = (Asking.Answered)
                Asking.of(QueryParameters.fromString(Asking.query(other)).getParameters());
        var otherAim = new Asking.Answered(link.scenario(), link.shared(), Optional.of("least-cost"), link.key());
        var released = new Asking.Answered(link.scenario(), link.shared(), Optional.of("best-recovery"));

        assertThat(DesignSelection.of(selection.analysis(), otherAim)).isEqualTo(other);
        assertThat(DesignSelection.of(selection.analysis(), released).design().aims())
                .contains(DesignAim.BEST_RECOVERY);
        assertThat(DesignSelection.find(
                        new AnswerFixture().open(link.scenario()).analysis(), link))
                .isPresent();

        var removed = new Asking.Answered(
                link.scenario(), link.shared(), link.design(), Optional.of(DesignKey.parse("REMOVED")));
        assertThat(DesignSelection.find(
                        new AnswerFixture().open(link.scenario()).analysis(), removed))
                .isEmpty();
    }

    @Test
    void aRecordKeepsAnEarlierDesignUntilItIsUpdated() {
        var then = recorded(
                        "Backup",
                        Optional.of(DesignKey.parse("REMOVED")),
                        Map.of(Need.SITE_DISASTER, VerdictState.NOT_MET),
                        worst(60))
                .said("It is cheap.", "Ada", "Too slow.", Optional.empty());
        var fixture = new AnswerFixture();
        var page = fixture.showRecord(AnswerFixture.answered(selection.scenario()), Optional.of(then), THEN);

        assertThat(Screens.text(page))
                .contains("the result has changed.", "“Backup” was selected but is no longer proposed.");
        assertThat(page.markdown())
                .startsWith("# Backup (earlier design)")
                .contains("Site failure: Not met", "> It is cheap.", "Decided by Ada on 3 December", "> Too slow.")
                .doesNotContain(selection.design().title());

        AnswerFixture.press(page, "Update the record");
        assertThat(page.markdown()).startsWith("# " + selection.design().label());
    }

    private String revisit(Decision then, Decision now) {
        var revisited = new Revisited(() -> {});
        revisited.show(then, selection.design(), List.of(), Optional.of(now));
        return Screens.text(revisited);
    }

    private static Decision recorded(
            String title, Optional<DesignKey> key, Map<Need, VerdictState> verdicts, Map<Need, Worst> measured) {
        return new Decision(title, key, verdicts, "", "", "", Optional.of(THEN), Optional.empty(), measured);
    }

    private static Map<Need, Worst> worst(int rtoSeconds) {
        return Map.of(Need.SITE_DISASTER, new Worst(Optional.of(Duration.ofSeconds(rtoSeconds)), Duration.ZERO));
    }
}
