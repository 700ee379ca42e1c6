package io.faultline.ui.result;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.server.communication.UidlWriter;
import io.faultline.course.incidents.IncidentProgress;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.course.CoursePlan;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.incident.EvidenceOutput;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.DrawnIncident;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.library.LearningPath;
import io.faultline.workbench.library.RelatedLabs;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
@ViewPackages(classes = DebriefDisclosureTest.class)
class DebriefDisclosureTest extends BrowserlessTest {
    private static final RelatedLabs NO_LABS = new RelatedLabs(new LearningPath(List.of()), CoursePlan.NONE, List.of());

    @Test
    void anExamSendsTheCauseToStaffAtOnceAndToTheLearnerAfterRelease() {
        var incident = DrawnIncident.of("local-iso");
        try (var seat = new ModeSeat(incident.series(), Mode.EXAM, incident.seed())) {
            assertThat(sent(seat.instructor())).contains(incident.cause().prevention());
            assertThat(sent(seat.learner(Purpose.GIVEN))).doesNotContain(incident.secrets());

            var _ = seat.learner(Purpose.WITHHELD).handIn();
            seat.pass(Duration.ofSeconds(1));

            assertThat(sent(seat.learner(Purpose.WITHHELD))).doesNotContain(incident.secrets());
            assertThat(sent(seat.learner(Purpose.GIVEN)))
                    .contains(incident.cause().prevention());
        }
    }

    private static String sent(Attempt attempt) {
        UI ui = UI.getCurrent();
        BenchView view = attempt.look().join();
        var reader = new DebriefPage.ReaderContext(
                NO_LABS,
                new IncidentProgress(List.of(), List.of(), Optional.empty()),
                false,
                Optional.empty(),
                Optional.empty());
        var result = Result.of(attempt, attempt.lab().orElseThrow(), Optional.empty());
        ui.add(
                new DebriefPage(attempt, view, attempt.evidence().join(), reader),
                new ResultPage(result, () -> {}, Optional.empty(), false));
        return new UidlWriter().createUidl(ui, false).toString();
    }

    @Test
    void evidenceThatTwoCausesShareIsListedOnce() {
        Lab series = LabLibrary.shipped().lab("incidents-failover-clustering-hard");
        long seed = LongStream.range(0, 1_000)
                .filter(candidate ->
                        series.incident().orElseThrow().causeIds(candidate).contains("no-witness"))
                .findFirst()
                .orElseThrow();
        Play play = Play.of(series, seed, Mode.CHALLENGE);
        var cards = new RootCauseCards(play.lab().incident().orElseThrow(), EvidenceOutput.atTicket(play), NO_LABS);
        assertThat(cards.getElement().getTextRecursively())
                .contains("Missing from this output: File Share Witness", "This line shows the cause: OSL-HV2")
                .doesNotContain("Get-WinEvent");

        cards.getChildren()
                .flatMap(Component::getChildren)
                .filter(NativeDetails.class::isInstance)
                .forEach(details ->
                        ComponentUtil.fireEvent(details, new NativeDetails.ToggleEvent((NativeDetails) details, true)));

        assertThat(cards.getElement().getTextRecursively())
                .containsOnlyOnce("Event 1177 shows")
                .containsOnlyOnce("Get-WinEvent")
                .contains("Get-ClusterQuorum", "DynamicWeight");
    }
}
