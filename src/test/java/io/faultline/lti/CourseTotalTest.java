package io.faultline.lti;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.account.person.Person;
import io.faultline.course.CourseRoom;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.AssignedAttempt;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.course.exams.MakeUpTable;
import io.faultline.course.export.ExportShape;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.grading.Verdict;
import io.faultline.lab.Mode;
import io.faultline.lti.grades.WeightSwitch;
import io.faultline.testing.TestLtiGradebook;
import io.faultline.testing.TestLtiPlatform;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A term of generated learners with skipped, late, failed and made-up work. The platform adds up what it is sent.
@NullMarked
@Tag("database")
@Tag("long")
class CourseTotalTest {

    private final LtiFixture lti = new LtiFixture().linked();
    private final CourseRoom room = lti.room;
    private final ClassId classId = lti.courseClass.id();
    private final TestLtiGradebook platform = lti.services.gradebook();
    private final Random random = new Random(123);
    private final Map<String, Person> learners = new LinkedHashMap<>();
    private final Instant start = room.accounts.clock.instant();
    private final Assignment practice = assign("Practice", "1", AssignmentKind.PRACTICE);
    private final Assignment homework = assign("Homework", "2.125", AssignmentKind.GRADED);
    private final Assignment optional = assign("Optional", "0", AssignmentKind.GRADED);
    private final Assignment exam =
            room.assign(AssignmentPlan.ofFinalExam(Dates.of(day(3), day(4), day(4)), new BigDecimal("7.292")));

    @AfterEach
    void stop() {
        lti.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePlatformAndItsFileArriveAtOurTotal(boolean canvas) throws IOException {
        if (canvas) {
            platform.behaveAsCanvas();
        }
        lti.addActivity(exam);
        int learners = Sweep.of(50, 200);
        runTerm(learners);
        lti.addActivity(practice);
        room.assignments.changeWeights(classId, Map.of(homework.id(), new BigDecimal("3.5")));
        publish();

        GradeMatrix matrix = room.gradebook.matrix(classId);
        assertThat(matrix.rows().stream()
                        .flatMap(row -> row.cells().getLast().outcome().stream())
                        .distinct())
                .hasSize(4);
        assertThat(platformTotals()).hasSize(learners).isEqualTo(ourTotals());
        assertThat(canvas ? canvasFileTotals() : moodleFileTotals()).isEqualTo(ourTotals());
        assertThat(lti.services.columnLabels()).containsExactlyInAnyOrder("Practice", "Homework", "Final exam");
    }

    @Test
    void aCourseThatWasLinkedEarlierChangesOnlyWithItsSwitch() {
        platform.behaveAsCanvas();
        room.accounts
                .database
                .sql()
                .sql("update lti_course set weighted = false")
                .update();
        assertThat(room.get(Undo.class).undo(lti.courses.unlink(classId))).isEmpty();
        runTerm(20);
        Map<String, BigDecimal> before = platformTotals();
        assertThat(platform.columns())
                .hasSize(7)
                .allMatch(column -> column.maximum().intValueExact() <= 100)
                .noneMatch(column -> column.label().equals("Final exam"));

        WeightSwitch preview = lti.courses
                .status(classId)
                .orElseThrow()
                .total()
                .pendingSwitch()
                .orElseThrow();
        assertThat(preview.zeros()).isPositive();
        assertThat(preview.columns())
                .filteredOn(column -> column.after().isEmpty())
                .hasSize(5);
        assertThat(preview.differences()).hasSizeGreaterThan(15).allSatisfy(one -> {
            assertThat(one.platform()).isEqualTo(Optional.ofNullable(before.get(one.learner())));
            assertThat(one.faultline()).contains(ourTotals().get(one.learner()));
        });

        lti.courses.switchToWeights(classId);
        publish();

        assertThat(platformTotals()).isEqualTo(ourTotals());
        assertThat(lti.services.columnLabels()).containsExactlyInAnyOrder("Practice", "Homework", "Final exam");
        assertThat(lti.courses.status(classId).orElseThrow().total().pendingSwitch())
                .isEmpty();
    }

    private void runTerm(int size) {
        for (int i = 0; i < size; i++) {
            lti.platform.addUser("u" + i, "Learner " + i, TestLtiPlatform.LEARNER);
            learners.put("u" + i, lti.launch("u" + i));
        }
        room.atTheDesk();
        room.accounts
                .database
                .sql()
                .sql("update enrolment set student_id = concat('s', person_id)")
                .update();
        List<Assignment> parts = room.assignments.partsOf(exam.id());
        // The work is due after the first day, so that of the second is late.
        for (int day = 0; day <= 2; day += 2) {
            room.accounts.clock.set(day(day));
            List.of(practice, homework, optional).forEach(one -> submit(one, 1, 0.45));
        }
        room.accounts.clock.set(day(3));
        parts.forEach(part -> submit(part, 1, 0.65));
        room.accounts.clock.set(day(5));
        assertThat(room.gradebook.releaseAll(classId, List.of(homework.id(), optional.id(), exam.id())))
                .isEmpty();
        publish();
        List<Person> resitting =
                learners.values().stream().filter(_ -> random.nextInt(5) == 0).toList();
        room.get(MakeUpExams.class)
                .grant(exam.id(), resitting.stream().map(Person::id).toList(), 24, "Illness");
        for (Person learner : resitting) {
            for (Assignment part : parts.subList(0, random.nextInt(parts.size() + 1))) {
                room.get(MakeUpTable.class).start(submit(part, learner, 2));
            }
        }
        room.accounts.clock.set(day(10));
        publish();
    }

    private void submit(Assignment assignment, int sitting, double probability) {
        learners.values().stream()
                .filter(_ -> random.nextDouble() < probability)
                .forEach(learner -> submit(assignment, learner, sitting));
    }

    private AssignedAttempt submit(Assignment assignment, Person learner, int sitting) {
        int possible = assignment.lab().possible();
        int points = random.nextBoolean() ? possible : random.nextInt(possible);
        AttemptId id = room.judged(
                assignment,
                learner,
                room.attempts.of(assignment.id(), learner.id()).size() + 1,
                List.of(new CheckResult("work", Verdict.State.PARTLY, points, possible)));
        room.accounts
                .database
                .sql()
                .sql("update assigned_attempt set sitting = ? where attempt_id = ?")
                .params(sitting, id.value())
                .update();
        return room.attempts.find(id).orElseThrow();
    }

    private void publish() {
        room.accounts.clock.pass(Duration.ofMinutes(5));
        room.accounts.actAsNobody();
        room.get(ScorePublisher.class).publish();
        room.atTheDesk();
    }

    private Map<String, BigDecimal> ourTotals() {
        return room.gradebook.matrix(classId).rows().stream()
                .collect(Collectors.toMap(
                        GradeMatrix.Row::name, row -> row.total().percent().orElseThrow()));
    }

    private Map<String, BigDecimal> platformTotals() {
        Map<String, BigDecimal> totals = new HashMap<>();
        learners.forEach((user, learner) -> platform.total(user).ifPresent(total -> totals.put(learner.name(), total)));
        return totals;
    }

    private Map<String, BigDecimal> moodleFileTotals() throws IOException {
        List<CSVRecord> rows = export(ExportShape.MOODLE_BY_ID_NUMBER);
        assertThat(rows.getFirst().toList()).endsWith("Name", "Total", "Final exam result");
        return rows.stream().skip(1).collect(Collectors.toMap(row -> row.get(3), row -> new BigDecimal(row.get(4))));
    }

    private Map<String, BigDecimal> canvasFileTotals() throws IOException {
        List<CSVRecord> rows = export(ExportShape.CANVAS);
        List<Integer> imported = IntStream.range(5, rows.getFirst().size())
                .filter(column -> !rows.getFirst().get(column).contains("Final Grade"))
                .boxed()
                .toList();
        Function<CSVRecord, BigDecimal> sum = row -> imported.stream()
                .map(column -> new BigDecimal(row.get(column)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return rows.stream()
                .skip(2)
                .collect(Collectors.toMap(
                        row -> row.get(0),
                        row -> sum.apply(row)
                                .movePointRight(2)
                                .divide(sum.apply(rows.get(1)), 2, RoundingMode.HALF_UP)));
    }

    private List<CSVRecord> export(ExportShape shape) throws IOException {
        Set<AssignmentId> all = Set.of(practice.id(), homework.id(), optional.id(), exam.id());
        byte[] file = room.exports.grades(classId, all, shape, Locale.US, true).content();
        return CSVParser.parse(new String(file, StandardCharsets.UTF_8), CSVFormat.DEFAULT)
                .getRecords();
    }

    private Assignment assign(String title, String weight, AssignmentKind kind) {
        return room.assign(new AssignmentPlan(
                CourseRoom.LAB,
                title,
                Mode.ASSISTED,
                Dates.of(start, day(1), day(3)),
                AttemptRule.ANY_NUMBER,
                new LateRule.PerDay(15),
                SeedKind.PER_LEARNER,
                new BigDecimal(weight),
                kind));
    }

    private Instant day(int number) {
        return start.plus(Duration.ofDays(number));
    }
}
