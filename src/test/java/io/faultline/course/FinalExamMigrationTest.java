package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.exams.ExamStatus;
import io.faultline.course.exams.Exams;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.ReleasedDatabase;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Migrates the final exam of the term that 0.7.0 wrote, as it is and after changes that 0.7.0 allowed. Its parts are
/// the assignments 16 to 19. The learner 2 has 100, 33.33, 100 and 100 points in them, and 5 missed the last.
@NullMarked
@Tag("long")
class FinalExamMigrationTest {

    private static final ClassId CLASS = new ClassId(3);
    private static final AssignmentId BUILD = new AssignmentId(16);
    private static final AssignmentId LAST_PART = new AssignmentId(19);
    private static final PersonId ZOE = new PersonId(2);
    private static final String FAILED_BUILD = """
            insert into grade_award (assignment_id, learner_id, points, reason, grader_id, grader_name, given_at, version)
            values (16, 2, 51, 'Copied', 1, 'instructor', current_timestamp, 0)""";

    private final Path folder;

    FinalExamMigrationTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void theReleasedTotalsAndOutcomesAreThoseThat070Exported() throws Exception {
        migrate(List.of(), room -> {
            assertThat(results(room))
                    .containsExactlyInAnyOrder(
                            "2: 90 PASSED, total 90.21",
                            "3: 0 BUILD_NOT_PASSED, total 0.00",
                            "4: 21.35 BUILD_NOT_PASSED, total 21.15",
                            "5: 85 PASSED, total 85.42",
                            "6: 0 BUILD_MISSING, total 0.00");
            assertThat(room.assignments.of(CLASS).get(15)).satisfies(exam -> {
                assertThat(exam.isFinalExam() && exam.isReleased()).isTrue();
                assertThat(exam.weight()).isEqualByComparingTo("35");
            });
            assertThat(room.assignments.of(new ClassId(2))).singleElement().matches(exam -> !exam.isReleased());
        });
    }

    @Test
    void aFailedExamKeepsItsPointsUntilOneOfItsPartsChanges() throws Exception {
        migrate(List.of(FAILED_BUILD), room -> {
            // 0.7.0: (19.25 × 51 + 5.25 × 233.33 + 97.5) ÷ 36
            assertThat(results(room)).contains("2: 63.05 BUILD_NOT_PASSED, total 64.01");

            room.awards.give(LAST_PART, new PersonId(5), OverrideGiven.total(BigDecimal.TEN, "Oral exam", 0));
            assertThat(results(room)).contains("2: 63.05 BUILD_NOT_PASSED, total 64.01");

            room.awards.give(LAST_PART, ZOE, OverrideGiven.total(BigDecimal.valueOf(99), "Oral exam", 0));
            assertThat(results(room)).contains("2: 37 BUILD_NOT_PASSED, total 38.68");
        });
    }

    @Test
    void anExamWithoutItsBuildKeepsItsOutcomeWithoutTheFalseReason() throws Exception {
        migrate(List.of("update assignment set removed_at = current_timestamp where id = 16"), room -> {
            assertThat(room.assignments.partsOf(LAST_PART)).hasSize(3);
            assertThat(results(room)).contains("2: 77.78 NOT_PASSED, total 78.95");

            room.awards.give(LAST_PART, ZOE, OverrideGiven.total(BigDecimal.valueOf(99), "Oral exam", 0));
            assertThat(results(room)).anyMatch(result -> result.startsWith("2: 77.44 PASSED"));
        });
    }

    @Test
    void anExamWithoutWeightsGetsTheUsualSharesAndStaysOutOfTheTotal() throws Exception {
        migrate(
                List.of("update assignment set weight = 0 where id between 16 and 19"),
                room -> assertThat(results(room)).contains("2: 90 PASSED, total 97.50"));
    }

    @Test
    void exceptionsPausesAndAMakeUpOfOnePartBecomeThoseOfTheExam() throws Exception {
        List<String> changes = List.of("""
                insert into assignment_allowance values (16, 5, 30, null, 'Late train'), (19, 5, 30, 2, 'Late train')""", """
                insert into exam_make_up
                values (19, 5, timestamp with time zone '2027-01-06 00:00:00Z', timestamp with time zone '2027-02-01 00:00:00Z')""", """
                insert into exam_pause (assignment_id, learner_id, started_at)
                select id, 6, current_timestamp from assignment where id between 16 and 19""");
        migrate(changes, room -> {
            var jose = new PersonId(5);
            assertThat(room.assignments.allowances(BUILD))
                    .containsExactly(new Allowance(jose, 30, Optional.of(2), "Late train"));
            List<ExamStatus.Learner> learners =
                    room.get(Exams.class).status(BUILD).learners();
            assertThat(learners)
                    .filteredOn(ExamStatus.Learner::canStart)
                    .map(one -> one.person().id())
                    .containsExactly(jose);
            assertThat(learners).filteredOn(ExamStatus.Learner::paused).hasSize(1);
            assertThat(results(room)).contains("5: 85 PASSED, total 85.42");
        });
    }

    private static List<String> results(CourseRoom room) {
        GradeMatrix matrix = room.gradebook.matrix(CLASS);
        return matrix.rows().stream()
                .map(row -> {
                    GradeCell cell = row.cells().get(matrix.finalExams().getFirst());
                    return row.learner().person().id().value() + ": "
                            + cell.points()
                                    .orElse(BigDecimal.ZERO)
                                    .stripTrailingZeros()
                                    .toPlainString() + " "
                            + cell.outcome().orElseThrow() + ", total "
                            + row.total().percent().map(String::valueOf).orElse("none");
                })
                .toList();
    }

    private void migrate(List<String> changes, Consumer<CourseRoom> check) throws IOException {
        new ReleasedDatabase("69d35725/data/term").copyTo(folder);
        var stored = new JdbcTemplate(new DriverManagerDataSource(new DataFolder(folder).url(), "sa", ""));
        changes.forEach(stored::execute);
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.parse("2027-01-06T08:00:00Z"));
            var room = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            room.get(FinalExamMigration.class).afterSingletonsInstantiated();
            try {
                accounts.firstInstructor.run(new DefaultApplicationArguments());
                room.atTheDesk();
                check.accept(room);
            } finally {
                accounts.actAsNobody();
            }
        }
    }
}
