package io.faultline.course;

import static io.faultline.course.IncidentClass.SERIES;
import static io.faultline.course.IncidentClass.TOPIC;
import static io.faultline.course.IncidentClass.UNIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.course.export.ExportShape;
import io.faultline.course.incidents.IncidentStatus;
import io.faultline.course.results.OutcomeCounts;
import io.faultline.lab.Mode;
import io.faultline.ui.course.live.LiveTexts;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.RestrictedException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an exam does with incidents.
@NullMarked
@Tag("database")
@Tag("long")
class IncidentExamTest extends IncidentClassFixture {
    IncidentExamTest(@TempDir Path folder) {
        super(new IncidentClass(folder, "down-a, down-b"));
    }

    @Test
    void anExamIsSubmittedAutomaticallyAndCountsAfterRelease() {
        Assignment exam = school.assign(TOPIC, Mode.EXAM);
        assertThat(room.get(Exams.class)
                        .configure(exam.id(), new ExamSettings(Optional.of(30), false, true, true, true)))
                .isEmpty();
        room.accounts.actAs(zoe);
        AttemptId solved = school.start(exam);
        school.repair(solved);
        room.learner("Idle");
        AttemptId idle = school.start(exam);
        room.accounts.clock.pass(Duration.ofMinutes(31));
        room.get(ExamClock.class).tick();
        room.bench.commit();

        assertThat(school.status(idle)).isEqualTo(IncidentStatus.AWAITING_RELEASE);
        room.accounts.actAs(zoe);
        assertThat(school.status(solved)).isEqualTo(IncidentStatus.AWAITING_RELEASE);
        assertThat(school.incidents().progress().solved()).isZero();
        assertThat(school.incidents().progress().toString()).doesNotContain("Secret");

        room.atTheDesk();
        assertThat(LiveTexts.cards(room, exam))
                .satisfiesExactly(
                        card -> assertThat(card).contains("Not solved"),
                        card -> assertThat(card)
                                .contains(
                                        school.opening(solved).title(),
                                        "Cause: Secret "
                                                + school.draw(solved).causeIds().getFirst(),
                                        "Solved unaided"));
        ClassResults results = room.get(ClassResults.class);
        assertThat(results.ofAssignment(exam.id()).causes())
                .extracting(one -> one.cause().id() + ": " + one.counts().wrong() + " of "
                        + one.counts().total())
                .containsExactly(
                        school.draw(idle).causeIds().getFirst() + ": 1 of 1",
                        school.draw(solved).causeIds().getFirst() + ": 0 of 1");
        assertThat(results.byTechnology(exam.classId())).singleElement().satisfies(technology -> {
            assertThat(technology.name()).isEqualTo("Roles");
            assertThat(technology.counts()).isEqualTo(new OutcomeCounts(1, 1, 0, 0, 0));
        });
        byte[] export = room.exports
                .grades(exam.classId(), Set.of(exam.id()), ExportShape.SPREADSHEET, Locale.US, false)
                .content();
        assertThat(new String(export, StandardCharsets.UTF_8)).containsPattern("Zoë.*100");
        room.gradebook.release(exam.id());
        room.accounts.actAs(zoe);
        assertThat(school.incidents().progress().solved()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({SERIES + "," + TOPIC, UNIT + "," + TOPIC, SERIES + "," + UNIT})
    void withholdingOneSeriesClosesAllUntilRelease(String practiced, String examined) {
        AttemptId earlier = school.incidents().start(practiced);
        school.solve(earlier);
        Assignment exam = school.assign(examined, Mode.EXAM);
        room.accounts.actAsNobody();
        assertThat(school.incidents().progress().closed()).isPresent();
        room.accounts.actAs(zoe);
        assertClosed(earlier);

        room.bench.handIn(school.start(exam));
        assertThat(room.bench.workbench.enter(earlier).id()).isEqualTo(earlier);
        assertThat(school.incidents().progress().closed()).isPresent();
        room.atTheDesk();
        room.gradebook.release(exam.id());
        room.accounts.actAs(zoe);
        assertThat(school.status(school.incidents().start(SERIES))).isEqualTo(IncidentStatus.OPEN);
    }

    @ParameterizedTest
    @CsvSource({TOPIC + ", false, true", UNIT + ", false, true", "draft, true, true", "draft, false, false"})
    void anIncidentExamOrAnyClosedBookExamClosesIncidents(String lab, boolean closedBook, boolean closes) {
        AttemptId earlier = school.incidents().start(SERIES);
        school.solve(earlier);
        Assignment exam = school.assign(lab, Mode.EXAM);
        assertThat(room.get(Exams.class)
                        .configure(
                                exam.id(),
                                new ExamSettings(Optional.empty(), false, closedBook, closedBook, closedBook)))
                .isEmpty();
        room.accounts.actAs(zoe);
        AttemptId sitting = school.start(exam);
        if (closes) {
            assertClosed(earlier);
            room.bench.handIn(sitting);
        }
        assertThat(school.incidents().progress().toString()).contains("Secret");
        assertThat(room.bench.workbench.enter(earlier).id()).isEqualTo(earlier);
    }

    private void assertClosed(AttemptId earlier) {
        assertThatThrownBy(() -> school.incidents().start("incidents-all-hard"))
                .isInstanceOf(RestrictedException.class);
        assertThatThrownBy(() -> school.incidents().start(UNIT)).isInstanceOf(RestrictedException.class);
        assertThatThrownBy(() -> room.bench.workbench.enter(earlier)).isInstanceOf(RestrictedException.class);
        assertThat(school.incidents().progress().toString()).doesNotContain("Secret");
    }
}
