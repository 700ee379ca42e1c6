package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.dom.DomEvent;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.internal.JacksonUtils;
import com.vaadin.flow.internal.nodefeature.ElementListenerMap;
import com.vaadin.flow.server.communication.UidlWriter;
import io.faultline.lab.Check;
import io.faultline.lab.Mode;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.testing.Screens;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.Actions;
import io.faultline.ui.lab.menus.ClusterMenu;
import io.faultline.ui.lab.menus.Doer;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.QuorumWizard;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.view.Aid;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Searches everything that the page of an exam sends for what would answer its open questions.
@NullMarked
@ViewPackages(classes = ExamAidsTest.class)
@Tag("long")
class ExamAidsTest extends BrowserlessTest {
    private final StringBuilder sent = new StringBuilder();

    @ParameterizedTest
    @EnumSource(names = {"ASSISTED", "EXAM"})
    void onlyAnExamWithholdsTheQuorumPanelExplanationsDefinitionsAndCountdowns(Mode mode) {
        try (var seat = new ModeSeat("two-nodes-one-missing-vote", mode)) {
            OpenBench bench = open(seat);
            bench.select(Optional.of(Things.host("HV01")));
            bench.openPanel(Step.Panel.QUORUM);
            flush();
            seat.run("Invoke-Fault -PowerLoss HV01");
            seat.run("Invoke-Fault -PowerLoss HV01"); // the first one only warns about the open predictions

            assertThat(bench.last().orElseThrow().view().pending().isEmpty()).isEqualTo(mode == Mode.EXAM);

            assertThat(sent).contains("How many quorum votes does this cluster currently have?");
            assertSentUnlessExam(
                    mode, "vote removed", "more than half of the votes", "Get-ClusterQuorum", "<glossary-term");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ASSISTED", "EXAM"})
    void menusAndWizardsDoNotForecastOutcomesWhileAPredictionIsOpen(Mode mode) {
        try (var seat = new ModeSeat("old-cpu-new-cpu-other-vendor", mode)) {
            OpenBench bench = open(seat);
            Glance glance = bench.last().orElseThrow();
            var state = glance.view().state();
            new ObjectMenu(bench).open(Things.vm("SQL01"), glance, 0, 0);
            Actions.of(state, Things.vm("SQL01")).stream()
                    .flatMap(group -> group.actions().stream())
                    .filter(Action.Move.class::isInstance)
                    .forEach(move -> new Doer(bench).begin(move, glance));
            var cluster = state.clusters().getFirst().id();
            new Doer(bench).begin(new Action.Wizard("", "", now -> QuorumWizard.of(now, cluster), ""), glance);
            flush();
            sent.append(UI.getCurrent().getElement().getTextRecursively());

            for (String offered : List.of("Destination node", "File share witness")) {
                assertThat(sent.indexOf(offered)).as(offered).isNotNegative();
            }
            assertSentUnlessExam(mode, "Stop-VM", "on a server outside the cluster");
            assertThat(sent).doesNotContain("Processor Compatibility Matrix", "processor-specific", "Forecast");
        }
    }

    @Test
    void aWizardWithoutAdviceSuggestsNoLocationForTheWitness() {
        try (var seat = new ModeSeat("two-nodes-one-missing-vote", Mode.EXAM)) {
            BenchView view = seat.learner(Purpose.PRACTICE).look().join();
            var wizard = QuorumWizard.of(
                    view.state(), view.state().clusters().getFirst().id());
            var share = wizard.form().field("share");

            assertThat(wizard.defaults().help(share)).contains("FS1");
            assertThat(wizard.form().withoutAdvice().defaults().help(share)).isEmpty();
            assertThat(wizard.lines(view.state(), view.now(), wizard.defaults()))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ASSISTED", "EXAM"})
    void theClusterMenuOffersRecoveryPlansWhileTheReplicaViewIsWithheld(Mode mode) {
        try (var seat = new ModeSeat("fail-over-to-azure", mode)) {
            Element button =
                    Screens.all(open(seat), ClusterMenu.class).getFirst().getElement();
            var place = JacksonUtils.createObjectNode();
            var listeners = button.getNode().getFeature(ElementListenerMap.class);
            listeners.getExpressions("click").forEach(name -> place.put(name, 0));
            listeners.fireEvent(new DomEvent(button, "click", place));
            assertThat(UI.getCurrent().getElement().getTextRecursively().contains("New Recovery Plan…"))
                    .isEqualTo(mode == Mode.EXAM);
        }
    }

    @Test
    void thePanelsReturnWithTheLastAnswer() {
        try (var seat = new ModeSeat("set-up-hyper-v-replica", Mode.EXAM)) {
            OpenBench bench = open(seat);
            Attempt attempt = bench.attempt();
            List<String> questions = attempt.lab().orElseThrow().checks().stream()
                    .filter(check -> check.question()
                            .filter(asked -> asked.kind() == Question.Kind.NUMBER)
                            .isPresent())
                    .map(Check::id)
                    .toList();
            for (String question : questions) {
                assertThat(bench.view().allows(Aid.MAP) || bench.view().allows(Aid.SIMULATOR_HELP))
                        .isFalse();
                assertThat(bench.map().map().isVisible()).isFalse();
                var _ = attempt.answer(question, "1");
                seat.pass(Duration.ofSeconds(1));
            }
            assertThat(bench.view().allows(Aid.MAP) && bench.view().allows(Aid.SIMULATOR_HELP))
                    .isTrue();
            bench.map().selectView("logical");
            assertThat(bench.map().map().isVisible()).isTrue();
        }
    }

    private OpenBench open(ModeSeat seat) {
        Attempt attempt = seat.learner(Purpose.PRACTICE);
        var bench = new OpenBench(attempt);
        UI.getCurrent().add(bench.head(), bench.act(), bench);
        attempt.subscribe(view -> {
            bench.show(view);
            flush();
        });
        seat.pass(Duration.ofSeconds(1));
        return bench;
    }

    private void flush() {
        sent.append(new UidlWriter().createUidl(UI.getCurrent(), false));
    }

    private void assertSentUnlessExam(Mode mode, String... texts) {
        for (String text : texts) {
            assertThat(sent.indexOf(text) < 0).as(text).isEqualTo(mode == Mode.EXAM);
        }
    }
}
