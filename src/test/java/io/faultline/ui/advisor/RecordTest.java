package io.faultline.ui.advisor;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Need;
import io.faultline.advisor.Proposal.Aim;
import io.faultline.advisor.Scenario;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.Decision.Worst;
import io.faultline.ui.advisor.Trying.Progress;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What one takes along of an answer, and what it says when it is opened again.
@ViewPackages(classes = RecordTest.class)
class RecordTest extends BrowserlessTest {

    private static final LocalDate THEN = LocalDate.of(2026, 12, 3);

    private final Advisor advisor = Advisor.shipped();
    private final Matter matter = Matter.of(advisor, Founding.SITE_DISASTER.scenario());

    private final Decision decision = Decision.of(Headline.of(matter.shown()).title(), THEN)
            .said("It is there already.", "Ada, Grace", "Too late for us.", Optional.of(LocalDate.of(2027, 6, 15)));

    private String markdown(Matter of, Decision said, Progress tried) {
        return PaperMarkdown.of(new Written(of, said, tried).paper(), "");
    }

    @Test
    void aRecordHasEachPartThatARoomAsksFor() {
        assertThat(markdown(matter, decision, Progress.NONE))
                .containsSubsequence(
                        "# Hyper-V Replica to the second site",
                        "## Context",
                        "- Site failure: RPO",
                        "## Options",
                        "| Hyper-V Replica to the second site (chosen) |",
                        "## Evidence",
                        "not measured",
                        "## Decision",
                        "> It is there already.",
                        "Decided by Ada, Grace on 3 December 2026.",
                        "### Because",
                        "## Dissent",
                        "> Too late for us.",
                        "## Consequences",
                        "## To be looked at again\n\nOn 15 June 2027.",
                        "- <https://learn.microsoft.com/");
    }

    @Test
    void theEvidenceNamesItsSeedAndTheWorstRun() {
        List<Progress> told = new ArrayList<>();
        var trying = new Trying(matter.shown(), told::add);
        while (trying.next()) {
            // each step tries one accident
        }
        assertThat(markdown(matter, decision, told.getLast()))
                .contains("back after 15 min 45 s, ", "drawn by the seed 1", "Assumed, as nobody told: ");
    }

    @Test
    void theScenarioComesAlongAndBringsTheAnswerBack() {
        var scenario = Founding.PAYROLL.scenario().withOff(List.of("BK-001"));
        var text = markdown(Matter.of(advisor, scenario), Decision.NONE, Progress.NONE);
        var yaml = text.substring(text.indexOf("```yaml") + 8, text.lastIndexOf("```"));
        assertThat(Scenario.of("decision.md", yaml)).isEqualTo(scenario);
        assertThat(text)
                .contains("## Processors", "- Intel Ice Lake to Intel Cascade Lake: ", "## Votes", "## Times")
                .contains("## Left out\n\n- BK-001: Nothing here replaces a backup. It had something to say.")
                .doesNotContain("(BK-001)");
    }

    @Test
    void whatPeopleWriteStaysText() {
        var said = decision.said(
                "<b>Now</b> | *all*\n\n# No heading\n- no list\n1. nor this", "[A](http://b)", "", Optional.empty());
        assertThat(markdown(matter, said, Progress.NONE))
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
    void aRecordThatIsOpenedAgainSaysWhatHasChanged() {
        var now = Seal.of(matter.asked());
        var revisited = new Revisited(() -> {});
        revisited.judged(decision, decision.design(), now, now);
        assertThat(Screens.text(revisited))
                .contains("Recorded on 3 December 2026 and judged anew now: nothing has changed.");

        var before = new Seal("0123456789ab", now.fits(), List.of("XX-001"));
        var changed = new Revisited(() -> {});
        changed.judged(decision, "A failover cluster", before, now);
        var worst = new Worst(Optional.of(Duration.ofSeconds(60)), Duration.ZERO);
        var late = new Worst(Optional.of(Duration.ofSeconds(90)), Duration.ZERO);
        changed.measured(measured(worst), measured(late));
        assertThat(Screens.text(changed))
                .contains("this has changed.")
                .contains("Chosen was “Hyper-V Replica to the second site”. The rules no longer propose it.")
                .contains("Rules that spoke and no longer do: XX-001.")
                .contains(
                        "Site failure was measured as “back after 1 min, nothing lost”, and is now “back after 1 min 30 s");
    }

    @Test
    void theChosenDesignIsFoundByItsNameAndElseByItsAim() {
        var best = matter.of(Aim.BEST_RECOVERY).orElseThrow();
        var name = new Headline(matter.asked(), best.design()).title();
        assertThat(matter.choosing(advisor, name, Optional.empty()).looked()).contains(best);
        assertThat(matter.choosing(advisor, "A design of old", Optional.of(Aim.BEST_RECOVERY))
                        .looked())
                .contains(best);
        assertThat(matter.choosing(advisor, "A design of old", Optional.empty()))
                .isEqualTo(matter);
    }

    private Decision measured(Worst worst) {
        return new Decision("", "", "", "", Optional.empty(), Optional.empty(), Map.of(Need.SITE_DISASTER, worst));
    }
}
