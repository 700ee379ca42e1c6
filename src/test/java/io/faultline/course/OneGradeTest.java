package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.Sweep;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.export.ExportShape;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeRow;
import io.faultline.lab.Mode;
import io.faultline.ui.course.live.LiveTexts;
import io.faultline.ui.course.mine.LearnerTexts;
import io.faultline.ui.result.ResultTexts;
import io.faultline.workbench.model.AttemptId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.security.core.context.SecurityContextHolder;

/// Every place that shows or sends a grade agrees with [ExpectedGrades], throughout randomly drawn terms.
@Tag("long")
@Tag("database")
class OneGradeTest {

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Sweep.of(2, 30));
    }

    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPlaceHasTheExpectedGrade(int seed, @TempDir Path folder) throws IOException {
        var term = new DrawnTerm(seed, folder);
        for (int step = 1; step <= 60; step++) {
            term.step();
            if (step == 60) {
                term.assignments.forEach((assignment, expected) -> term.setReleased(assignment, expected, true));
            }
            if (step % 20 == 0) {
                checkStaff(term);
                IntStream.range(0, term.learners.size()).forEach(learner -> checkLearner(term, learner));
            }
        }
    }

    private static void checkStaff(DrawnTerm term) throws IOException {
        CourseRoom room = term.room;
        room.atTheDesk();
        var matrix = room.gradebook.matrix(room.theClass().id()).rows();
        var sent = room.get(ReleasedGrades.class).findByClass(room.theClass().id());
        var files = new ArrayList<List<String>>();
        for (var shape : List.of(ExportShape.SPREADSHEET, ExportShape.CANVAS, ExportShape.MOODLE_BY_ID_NUMBER)) {
            var lines = new String(export(term, shape), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            files.add(lines.subList(lines.size() - 3, lines.size()));
        }
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(export(term, ExportShape.WORKBOOK)))) {
            var sheet = workbook.getFirstSheet().read();
            for (int i = 0; i < term.learners.size(); i++) {
                int learner = i;
                var grades = term.assignments.values().stream()
                        .map(one -> one.grade(learner))
                        .toList();
                assertThat(matrix.get(i).cells().stream().map(GradeCell::points))
                        .as("gradebook")
                        .isEqualTo(grades);
                assertThat(matrix.get(i).total().percent()).as("total").isEqualTo(total(term, i, false));
                String cells = grades.stream()
                        .map(grade -> "," + grade.map(BigDecimal::toPlainString).orElse(""))
                        .collect(Collectors.joining());
                assertThat(files.getFirst().get(i)).as("spreadsheet").endsWith(cells);
                checkPlatformFiles(term, i, files.get(1).get(i), files.get(2).get(i));
                var row = sheet.get(5 + i);
                assertThat(IntStream.range(5, 9)
                                .mapToObj(column -> row.getOptionalCell(column)
                                        .filter(cell -> cell.getValue() instanceof BigDecimal)
                                        .map(cell -> cell.asNumber().setScale(2, RoundingMode.UNNECESSARY))))
                        .as("workbook")
                        .isEqualTo(Stream.concat(grades.stream(), Stream.of(total(term, i, false)))
                                .toList());
            }
        }
        term.assignments.forEach((assignment, expected) -> {
            var grades = IntStream.range(0, 3).mapToObj(expected::grade).toList();
            assertThat(room.gradebook.rows(assignment.id()).stream().map(GradeRow::points))
                    .isEqualTo(grades);
            assertThat(sent.stream().filter(grade -> grade.assignment().id().equals(assignment.id())))
                    .as("learning platform")
                    .allMatch(grade -> grade.assignment().lab().possible() == expected.pinned.maximum())
                    .map(grade -> grade.cell().points())
                    .isEqualTo(expected.released ? grades : List.of());
            assertThat(LiveTexts.statuses(room, assignment))
                    .zipSatisfy(
                            room.gradebook.learnerGrades(assignment.id()),
                            (text, grade) ->
                                    assertThat(text).startsWith(grade.status().label()));
            var live = LiveTexts.points(room, assignment);
            for (var work : expected.attempts) {
                assertThat(live.get(work.learner))
                        .as("Live")
                        .isEqualTo(text(expected.grade(work.learner).orElseThrow(), expected));
                String page = ResultTexts.of(room, new AttemptId(work.id));
                checkResult(page, expected, work);
                assertThat(page.split("Excluded", -1))
                        .as("the state and its explanation")
                        .hasSize(work.revision.drain == 0 ? 3 : 1);
                assertThat(page.contains("Excluded from the grade")).isEqualTo(work.revision.drain == 0);
                if (work.revision == ExpectedGrades.Revision.FIRST) {
                    assertThat(page).doesNotContain("A regrade changed");
                }
                work.moveOverride.ifPresent(points -> assertThat(page).contains(plain(points) + " of 40"));
            }
        });
    }

    private static void checkLearner(DrawnTerm term, int learner) {
        CourseRoom room = term.room;
        room.accounts.actAs(term.learners.get(learner));
        assertThat(LearnerTexts.total(room))
                .startsWith(
                        total(term, learner, true).map(percent -> percent + "%").orElse("No total yet"));
        var cells = LearnerTexts.cells(room).iterator();
        term.assignments.forEach((assignment, expected) -> {
            assertThat(cells.next()).isEqualTo(plain(assignment.weight()));
            String shown = expected.grade(learner)
                    .map(points -> text(points, expected) + (expected.isPending(learner) ? "Grading pending" : ""))
                    .orElse(isDue(term, assignment) ? text(BigDecimal.ZERO, expected) + "Missing" : "Not started");
            String status =
                    !expected.of(learner).isEmpty() ? "Submitted" : isDue(term, assignment) ? "Missing" : "Not started";
            assertThat(cells.next()).as("My grades").isEqualTo(expected.released ? shown : status + ", not released");
            assertThat(LearnerTexts.card(room, assignment.id()))
                    .startsWith(expected.grade(learner)
                            .filter(_ -> expected.released)
                            .map(points -> figure(points, expected))
                            .orElse(status));
            for (var work : expected.of(learner)) {
                var id = new AttemptId(work.id);
                for (String page : List.of(ResultTexts.of(room, id), ResultTexts.archived(room, id))) {
                    assertThat(page).startsWith(assignment.title()).containsIgnoringCase("receipt");
                    if (expected.released) {
                        checkResult(page, expected, work);
                    } else {
                        assertThat(page).doesNotContain("Graded by", "Close.", "Agreed.", "Oral exam.", "History");
                        assertThat(page.contains("Automatic score")).isEqualTo(assignment.mode() != Mode.EXAM);
                    }
                }
            }
        });
    }

    private static void checkResult(String page, ExpectedGrades expected, ExpectedGrades.Work work) {
        BigDecimal points = expected.finalGrades.getOrDefault(work.learner, expected.scaled(work));
        boolean numbered = !expected.finalGrades.containsKey(work.learner)
                && expected.of(work.learner).size() > 1;
        String head = (expected.released ? "Released grade" : "Unreleased grade")
                + (numbered ? " of attempt " + work.number : "")
                + figure(points, expected);
        assertThat(page).contains(head);
        assertThat(page.contains(head + "Passed"))
                .isEqualTo(points.compareTo(BigDecimal.valueOf(6L * expected.pinned.maximum(), 1)) >= 0);
        BigDecimal grade = expected.grade(work.learner).orElseThrow();
        if (grade.compareTo(points) != 0) {
            assertThat(page).contains("The grade for the assignment is " + text(grade, expected));
        }
    }

    /// Canvas gets 100 points for each unit of weight, and Moodle gets the total. Neither gets a pending grade.
    private static void checkPlatformFiles(DrawnTerm term, int learner, String canvas, String moodle) {
        var cells = List.of(canvas.split(",", -1)).listIterator(5);
        term.assignments.forEach((assignment, expected) -> {
            String cell = cells.next();
            Optional<BigDecimal> grade = expected.grade(learner).filter(_ -> !expected.isPending(learner));
            assertThat(cell.isEmpty()).as("empty in Canvas").isEqualTo(grade.isEmpty());
            grade.ifPresent(points -> assertThat(Double.parseDouble(cell))
                    .as("Canvas")
                    .isCloseTo(
                            100 * assignment.weight().doubleValue() * points.doubleValue() / expected.pinned.maximum(),
                            within(0.0001)));
        });
        boolean pending = term.assignments.values().stream()
                .anyMatch(expected -> expected.grade(learner).isPresent() && expected.isPending(learner));
        assertThat(moodle)
                .as("Moodle")
                .endsWith(","
                        + total(term, learner, false)
                                .filter(_ -> !pending)
                                .map(BigDecimal::toPlainString)
                                .orElse(""));
    }

    private static Optional<BigDecimal> total(DrawnTerm term, int learner, boolean releasedOnly) {
        var sum = BigDecimal.ZERO;
        var weights = BigDecimal.ZERO;
        for (var entry : term.assignments.entrySet()) {
            ExpectedGrades expected = entry.getValue();
            var grade = expected.grade(learner);
            boolean counts = grade.isPresent() ? !expected.isPending(learner) : isDue(term, entry.getKey());
            if (counts && (expected.released || !releasedOnly)) {
                var share = grade.orElse(BigDecimal.ZERO)
                        .divide(BigDecimal.valueOf(expected.pinned.maximum()), 30, RoundingMode.UP);
                sum = sum.add(share.multiply(entry.getKey().weight()));
                weights = weights.add(entry.getKey().weight());
            }
        }
        return weights.signum() == 0
                ? Optional.empty()
                : Optional.of(sum.movePointRight(2).divide(weights, 2, RoundingMode.HALF_UP));
    }

    private static byte[] export(DrawnTerm term, ExportShape shape) {
        var all = term.assignments.keySet().stream().map(Assignment::id).collect(Collectors.toSet());
        return term.room
                .exports
                .grades(term.room.theClass().id(), all, shape, Locale.US, false)
                .content();
    }

    private static boolean isDue(DrawnTerm term, Assignment assignment) {
        return term.now().isAfter(assignment.dates().dueAt().orElseThrow())
                || (assignment.mode() == Mode.EXAM
                        && Objects.requireNonNull(term.assignments.get(assignment)).released);
    }

    private static String text(BigDecimal points, ExpectedGrades expected) {
        return plain(points) + " of " + expected.pinned.maximum();
    }

    /// A large figure and its maximum are separate elements, without a space between them.
    private static String figure(BigDecimal points, ExpectedGrades expected) {
        return plain(points) + "of " + expected.pinned.maximum() + " points";
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
