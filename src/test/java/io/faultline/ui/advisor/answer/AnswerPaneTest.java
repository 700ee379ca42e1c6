package io.faultline.ui.advisor.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeTableCell;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Advisor;
import io.faultline.advisor.Option.Fit;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.testing.Screens;
import io.faultline.ui.advisor.AnswerFixture;
import io.faultline.ui.advisor.link.Founding;
import io.faultline.ui.advisor.link.Seal;
import io.faultline.ui.advisor.link.Since;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a person reads of an answer.
@ViewPackages(classes = AnswerPaneTest.class)
class AnswerPaneTest extends BrowserlessTest {

    private final List<List<String>> asked = new ArrayList<>();

    /// A line without a rule would be ours alone.
    @ParameterizedTest
    @EnumSource(Founding.class)
    void everyLineOfAListIsTheSentenceOfARule(Founding founding) {
        var design = AnswerFixture.calculated(founding.scenario()).design();
        List<String> sentences = design.advice().sentences().map(Sentence::text).toList();
        var pane = pane(review(founding.scenario()));
        List<ListItem> lines = new ArrayList<>(Screens.all(pane, ListItem.class));
        lines.removeAll(Screens.all(Screens.all(pane, DesignValuesPane.class).getFirst(), ListItem.class));
        assertThat(lines).isNotEmpty().allSatisfy(line -> {
            assertThat(Screens.all(line, RuleChip.class)).as(Screens.text(line)).hasSize(1);
            assertThat(sentences).anyMatch(sentence -> Screens.text(line).contains(sentence));
        });
    }

    @Test
    void contradictionsNameTheTwoStatementsBeforeAnythingElse() {
        var advice = review("needs: { unplannedHostFailure: yes }\nhave: { hosts: 1, spareMemoryForOneHost: yes }");
        var noticed = new Noticed(advice, new Explained(Advisor.shipped().library(), Optional.empty()), () -> {});
        assertThat(noticed.isVisible()).isTrue();
        assertThat(Screens.text(noticed))
                .contains("Contradictory inputs")
                .contains("Hosts: 1")
                .contains("Spare memory for one host failure: yes")
                .contains("SC-001");
    }

    @Test
    void withoutAContradictionNothingIsNoticed() {
        var advice = review(Founding.HOST_FAILURE.scenario());
        assertThat(new Noticed(advice, new Explained(Advisor.shipped().library(), Optional.empty()), () -> {})
                        .isVisible())
                .isFalse();
    }

    @Test
    void answersBesideTheFoundingTableStandBelowTheOthers() {
        var pane = pane(review("needs: { siteDisaster: { rpo: 15m } }\nhave: { secondSite: yes }"));
        assertThat(Screens.text(pane).split("Other technologies", 2)[1])
                .contains("Storage Replica", "Stretch cluster", "Backup");
    }

    @Test
    void aRuleThatWasLeftOutIsToldAndComesBack() {
        var scenario = Founding.HOST_FAILURE.scenario().withOff(List.of("FC-014"));
        var pane = pane(review(scenario));
        assertThat(Screens.text(pane))
                .contains(
                        "A two-node cluster requires a quorum witness. It applies to this scenario.",
                        "decided by DQU-002");
        AnswerFixture.press(pane, "Enable");
        assertThat(asked).containsExactly(List.of());
    }

    @Test
    void eachPairOfProcessorsIsACellThatOpensItsRule() {
        var pane = pane(review(Founding.PAYROLL.scenario()));
        var matrix = Screens.all(pane, Crossings.class).getFirst();
        assertThat(Screens.all(matrix, NativeTableCell.class))
                .extracting(Screens::text)
                .containsExactly("", "Supported", "In compatibility mode", "");
    }

    @Test
    void votesAreCoinsAndOnlyThoseThatCountAreFull() {
        var pane = pane(review(Founding.PAYROLL.scenario()));
        var votes = Screens.all(pane, VotesPane.class).getFirst();
        assertThat(Screens.all(votes, Div.class))
                .extracting(div -> div.getElement().getAttribute("aria-label"))
                .contains("Quorum: 2 of 3 votes required");
        assertThat(Screens.text(votes)).contains("111witness0");
    }

    @Test
    void anAnswerThatChangedSinceItWasSharedSaysWhat() {
        Advice advice = review(Founding.PAYROLL.scenario());
        Seal now = Seal.of(advice);
        Map<Technology, Fit> fits = new EnumMap<>(now.fits());
        fits.put(Technology.HYPER_V_REPLICA, Fit.BLOCKED);
        var since = new Since(new Seal("0123456789ab", fits, now.rules()), advice);
        assertThat(Screens.text(since))
                .contains("The rules and the result have changed since this link was shared.")
                .contains("The rating of Hyper-V Replica changed from “blocked” to “recommended”.")
                .contains("Shared with rules revision 0123456789ab");
    }

    @Test
    void newRulesWithTheSameAnswerAreToldAndTheSameRulesAreNot() {
        Advice advice = review(Founding.PAYROLL.scenario());
        Seal now = Seal.of(advice);
        assertThat(Screens.text(new Since(new Seal("0123456789ab", now.fits(), now.rules()), advice)))
                .contains("but the result is the same.");
        assertThat(new Since(now, advice).isVisible()).isFalse();
    }

    private AnswerPane pane(Advice advice) {
        return new AnswerPane(
                AnswerFixture.calculated(advice.scenario()).design(), new AnswerFixture().services(), asked::add);
    }

    private static Advice review(String facts) {
        return review(Scenario.of("test", "format: faultline/scenario/1\n" + facts + "\n"));
    }

    private static Advice review(Scenario scenario) {
        return Advisor.shipped().review(scenario);
    }
}
