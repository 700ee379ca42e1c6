package io.faultline.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.faultline.grading.HintBought;
import io.faultline.lab.Hint;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.CauseHint;
import io.faultline.lab.incident.CauseSummary;
import io.faultline.lab.incident.RootCause;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The hints of the shipped incidents, as a learner gets them.
@NullMarked
@Tag("long")
class IncidentHintsTest {

    static Stream<String> causes() {
        return DrawnIncident.of("local-iso").series().incident().orElseThrow().causes().stream()
                .map(CauseSummary::id);
    }

    @ParameterizedTest
    @MethodSource("causes")
    void threeHintsLeadToTheEvidence(String causeId) {
        var incident = DrawnIncident.of(causeId);
        RootCause cause = incident.cause();
        var evidence = cause.evidence().getFirst();
        try (var seat = new ModeSeat(incident.series(), Mode.CHALLENGE, incident.seed())) {
            Attempt learner = seat.learner(Purpose.PRACTICE);
            assertThat(List.of(read(seat, learner), read(seat, learner), read(seat, learner)))
                    .containsOnly(true);
            assertThat(read(seat, learner)).as("a hint on the repair").isEqualTo(isInCourse(causeId));
            assertThat(read(seat, learner)).isFalse();
            List<Hint> hints = hints(learner);

            assertThat(evidence.look()).isPresent();
            assertThat(hints.getFirst().html())
                    .doesNotContainIgnoringCase(cause.title(), evidence.text())
                    .doesNotContain("Get-", "{{");
            String command = hints.get(1).about().flatMap(CauseHint::command).orElseThrow();
            String output = seat.run(command);
            assertThat(output).doesNotContain("CategoryInfo");
            assertThat(output.toLowerCase(Locale.ROOT).contains(lastWord(evidence.marker())))
                    .as("%s", output)
                    .isEqualTo(evidence.present());
            assertThat(hints.get(2).html()).contains(evidence.marker(), evidence.text());
        }
    }

    private static boolean isInCourse(String cause) {
        return LabLibrary.shipped().course().units().stream()
                .anyMatch(unit -> unit.causes().contains(cause));
    }

    /// The seat returns cells, without the layout that a marker can span.
    private static String lastWord(String marker) {
        return marker.substring(marker.lastIndexOf(' ') + 1).toLowerCase(Locale.ROOT);
    }

    @Test
    void aHintIsWithheldUntilItIsRead() {
        var incident = DrawnIncident.of("local-iso");
        try (var seat = new ModeSeat(incident.series(), Mode.CHALLENGE, incident.seed())) {
            Attempt learner = seat.learner(Purpose.GIVEN);
            assertThat(hints(learner)).hasSize(4).allMatch(IncidentHintsTest::isBlank);
            assertThat(learner.evidence().join()).isEmpty();

            read(seat, learner);

            assertThat(hints(learner)).map(IncidentHintsTest::isBlank).containsExactly(false, true, true, true);
            assertThat(ModeSeat.sheet(seat.instructor()).hints())
                    .extracting(HintBought::number, HintBought::cost)
                    .containsExactly(tuple(1, 10));
        }
    }

    @Test
    void aRepairWithAllThreeHintsStillPasses() {
        var incident = DrawnIncident.of("no-auto-start");
        try (var seat = new ModeSeat(incident.series(), Mode.CHALLENGE, incident.seed())) {
            Attempt learner = seat.learner(Purpose.GIVEN);
            assertThat(List.of(read(seat, learner), read(seat, learner), read(seat, learner)))
                    .containsOnly(true);
            incident.cause().repair().forEach(seat::run);
            var _ = learner.handIn();
            seat.pass(Duration.ofSeconds(1));

            assertThat(ModeSeat.sheet(learner).score().percent())
                    .isEqualTo(70)
                    .isGreaterThanOrEqualTo(
                            learner.lab().orElseThrow().scoring().pass());
            assertThat(learner.evidence()
                            .join()
                            .getFirst()
                            .getFirst()
                            .lines()
                            .getFirst()
                            .text())
                    .isEqualTo("Priority : 0");
        }
    }

    @Test
    void anExamHasNoHints() {
        var incident = DrawnIncident.of("local-iso");
        try (var seat = new ModeSeat(incident.series(), Mode.EXAM, incident.seed())) {
            Attempt learner = seat.learner(Purpose.WITHHELD);

            assertThat(hints(learner)).isEmpty();
            assertThat(learner.readCauseHint()).isCompletedExceptionally();
            assertThat(ModeSeat.sheet(seat.instructor()).hints()).isEmpty();
        }
    }

    private static boolean read(ModeSeat seat, Attempt learner) {
        CompletableFuture<Boolean> read = learner.readCauseHint();
        seat.pass(Duration.ofMillis(50));
        assertThat(read).isDone();
        return read.join();
    }

    private static List<Hint> hints(Attempt learner) {
        ModeSeat.sheet(learner);
        return learner.lab().orElseThrow().hints();
    }

    private static boolean isBlank(Hint hint) {
        return hint.html().isEmpty() && hint.about().flatMap(CauseHint::command).isEmpty();
    }
}
