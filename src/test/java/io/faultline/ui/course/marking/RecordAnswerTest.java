package io.faultline.ui.course.marking;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.dom.Element;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.course.marks.MarkingQueue;
import io.faultline.lab.reader.SubmittedRecord;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.report.TestReports;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.testing.Screens;
import io.faultline.testing.SharedAssessments;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordAnswerTest {

    private static final Scenario ASSIGNED = Scenario.of("assigned.yaml", """
            format: faultline/scenario/1
            needs: { siteDisaster: { rpo: 5m, rto: 1h } }
            have: { hosts: 3, secondSite: yes }
            """);
    private static final Scenario SUBMITTED = Scenario.of("submitted.yaml", """
            format: faultline/scenario/1
            name: Plan of Ada Byron
            needs: { siteDisaster: { rpo: 15m, rto: 1h } }
            have: { hosts: 3, secondSite: yes, betweenSites: 100Mbit/s }
            off: [BK-001]
            """);
    private static final String RECORD = """
            # Hyper-V Replica to the second site

            [Open this record](https://a.example/advisor/record?s=%s&d=cheap&n=NOTES): the link reassesses the scenario \
            and reports any changes.

            ## Summary

            | Requirement | Verdict |
            |---|---|
            | Site failure | Met |

            ## Decision

            > It is \\<b\\>cheap\\</b\\>, says ada byron.
            >
            > 1\\. And simple.

            Decided by Ada Byron on 3 December 2026.

            ## Objections

            > Too slow.

            ## Scenario file

            ```yaml
            %s```
            """.formatted(ScenarioLink.of(SUBMITTED), ScenarioText.of(SUBMITTED));

    private static AnswerCard card(String answer, Optional<Person> learner) {
        var item = new MarkingQueue.Item(new AttemptId(1), 1, learner, answer, Optional.empty(), Optional.empty());
        var queue = new MarkingQueue("record", "Your record", 10, List.of(), List.of(item));
        return new AnswerCard(new QueuePlace(queue, item), "Your record", answer, Optional.of(ASSIGNED));
    }

    private static AnswerCard blind(String answer) {
        return card(answer, Optional.empty());
    }

    private static Stream<String> tags(Element element) {
        return element.isTextNode()
                ? Stream.empty()
                : Stream.concat(
                        Stream.of(element.getTag()), element.getChildren().flatMap(RecordAnswerTest::tags));
    }

    @Test
    void theLearnersChoiceWordsAndChangedFactsComeFirstAndTheRestIsFolded() {
        var card = blind(RECORD);
        assertThat(Screens.text(card))
                .containsSubsequence(
                        "11 own words",
                        "Chosen designHyper-V Replica to the second site",
                        "RationaleIt is <b>cheap</b>",
                        "1. And simple.",
                        "ObjectionsToo slow.",
                        "Site failure: required, RPO 15 min, RTO 1 h (assigned: required, RPO 5 min, RTO 1 h)",
                        "Disabled rules: BK-001 (assigned: none)",
                        "WAN link between the sites: 100 Mbit/s (assigned: not stated)",
                        "Full record",
                        "Summary")
                .doesNotContain("##", "|---", "\\<", "Hosts at the primary site");
        assertThat(Screens.all(card, NativeDetails.class)).singleElement().matches(fold -> !fold.isOpen());
        assertThat(tags(card.getElement())).contains("table", "blockquote").doesNotContain("b");
    }

    @Test
    void anonymousGradingShowsTheNameNeitherInTextNorInALink() {
        var card = blind(RECORD);
        assertThat(Screens.text(card)).contains("Decided by (name hidden).").doesNotContainIgnoringCase("Byron");
        assertThat(Screens.all(card, Anchor.class))
                .extracting(Anchor::getHref)
                .containsExactly("/advisor?s="
                        + ScenarioLink.of(new Scenario("", SUBMITTED.demands(), SUBMITTED.have(), SUBMITTED.off()))
                        + "&d=cheap&lab=1");
        String pasted = "See /advisor/record?case=no-san&n=NOTES\nDecided by Ada Byron.";
        assertThat(blind(pasted).getElement().getOuterHTML()).doesNotContain("NOTES", "Byron");
    }

    @Test
    void afterTheReleaseTheNameAndTheWholeLinkAreShown() {
        var card = card(RECORD, Optional.of(new Person(new PersonId(2), "Ada", Role.LEARNER)));
        assertThat(Screens.text(card)).contains("Decided by Ada Byron on 3 December 2026.");
        assertThat(Screens.all(card, Anchor.class).getFirst().getHref())
                .startsWith("/advisor/record?s=")
                .endsWith("&n=NOTES");
    }

    @Test
    void aRecordThatAnEarlierReleaseStoredIsShownTheSameWay() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/released/2caa9699/decision-record.md"));
        var record = SubmittedRecord.parse(stored).orElseThrow();
        assertThat(record.decidedBy()).isEqualTo("Zoë Łukasz");
        assertThat(record.objections()).isNotEmpty();
        assertThat(Screens.text(blind(stored)))
                .containsSubsequence("own words", record.rationale().getFirst(), "(assigned: ", "Full record")
                .doesNotContain("Łukasz", "##", "|---");
    }

    @Test
    void aGeneratedRecordIsParsedAndNoPartOfTheNameIsShown() {
        var scenario = new Scenario("Plan of Zoë O'Byron", SUBMITTED.demands(), SUBMITTED.have(), SUBMITTED.off());
        var designs = SharedAssessments.of(scenario).allDesigns();
        String deciders = "Zoë O'Byron and Grace_H. Hopper (Replica team)";

        String reason = "1. It is *cheap* | " + "and simple ".repeat(25) + "enough for us, says Zoë O'Byron today.";
        var notes = new DecisionNotes(
                "",
                Optional.of(LocalDate.of(2026, 12, 3)),
                deciders,
                reason + "\nDecided by cost.",
                "Hopper: too slow.\n## Decision",
                Optional.empty(),
                List.of(),
                List.of());
        String markdown = ReportMarkdown.write(
                TestReports.write(scenario, designs, 0, Optional.empty(), List.of(), Optional.empty(), notes),
                "https://a.example/advisor/record?s=" + ScenarioLink.of(scenario) + "&n=NOTES");
        assertThat(markdown).contains("says Zoë O'Byron today.");

        var record = SubmittedRecord.parse(markdown).orElseThrow();
        assertThat(record.design()).isEqualTo("Hosts with Replica");
        assertThat(record.rationale()).containsExactly(reason, "Decided by cost.");
        assertThat(record.objections()).containsExactly("Hopper: too slow.", "## Decision");
        assertThat(record.additions()).isEmpty();
        assertThat(record.decidedBy()).isEqualTo(deciders);
        assertThat(record.scenario()).isEqualTo(ScenarioText.of(scenario));

        // An earlier release could cut the reason off within the name.
        var card = blind(markdown.replace("\n## Results", "\nsays Zoë…\n\n## Results"));
        assertThat(Screens.text(card))
                .contains("Chosen design" + record.design(), "says (name hidden)…", "Hyper-V Replica")
                .contains("100 Mbit/s (assigned: not stated)")
                .doesNotContain("Zoë", "Byron", "Grace", "Hopper");
        assertThat(card.getElement().getOuterHTML()).doesNotContain("NOTES", ScenarioLink.of(scenario));
    }

    @Test
    void aRecordThatWasCutOffIsComparedByItsLink() {
        assertThat(Screens.text(blind(RECORD.substring(0, RECORD.indexOf("have:")))))
                .contains("100 Mbit/s (assigned: not stated)");
        assertThat(Screens.text(blind(RECORD.replace("?s=", "?s=x").replace("hosts: 3", "hosts: many"))))
                .contains("cannot be compared");
    }

    @Test
    void whatALearnerEditsIntoTheRecordStaysText() {
        String edited = RECORD.replace(
                "## Summary",
                "<script>a()</script>\n\n[x](javascript:a()) ![y](https://b.example/y.png) <img src=z>\n\n"
                        + ">".repeat(3_000) + " deep\n\n" + "*".repeat(7_000) + "deep" + "*".repeat(7_000));
        var card = blind("Before.\n" + edited + "After.");
        assertThat(Screens.text(card)).contains("Added textBefore.After.", "<script>a()</script>", "<img src=z>");
        assertThat(tags(card.getElement())).doesNotContain("script", "img").containsOnlyOnce("a");
    }

    @Test
    void onlyTheLearnersOwnWordsCountTowardTheMinimum() {
        assertThat(SubmittedRecord.ownLength(RECORD))
                .isEqualTo("It is <b>cheap</b>, says ada byron.\n1. And simple.\nToo slow.".length());
        assertThat(SubmittedRecord.ownLength(RECORD.replaceAll("(?m)^>.*", ""))).isZero();
        String handwritten = "# My design\n\n## Decision\n\nA cluster, because it restarts VMs.";
        assertThat(SubmittedRecord.ownLength(handwritten)).isEqualTo(handwritten.length());
        assertThat(blind(handwritten).showsRecord()).isFalse();
    }
}
