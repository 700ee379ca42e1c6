package io.faultline.course;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.Member;
import io.faultline.course.export.ExportShape;
import io.faultline.course.export.GradeFiles;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.marks.ManualMark;
import io.faultline.course.marks.MarkGiven;
import io.faultline.grading.Verdict;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/// What a large class costs at the instructor's desk: one process for each question. The last line that it
/// prints is numbers, in seconds.
public final class DeskLoad {

    private static final int LEARNERS = 500;
    private static final int ASSIGNMENTS = 30;
    private static final int TIMES = 9;

    private DeskLoad() {}

    /// @param args `grid`, `csv` or `matrix`
    public static void main(String[] args) {
        ((Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.WARN);
        var room = new CourseRoom().started();
        if (args[0].equals("matrix")) {
            matrix(room);
            System.exit(0);
        }
        var people = learners(room, LEARNERS);
        switch (args[0]) {
            case "grid" -> grid(room, people);
            case "csv" -> csv(room, people);
            default -> throw new IllegalArgumentException("Unknown question " + args[0] + ".");
        }
        System.exit(0);
    }

    private static List<Person> learners(CourseRoom room, int count) {
        return room.learners(
                IntStream.range(0, count).mapToObj(i -> "Learner " + i).toArray(String[]::new));
    }

    /// Prints the first and the median time of the small gradebook, then of the large one. The repetitions take
    /// turns in one process, so that both sizes run the same compiled code. Each size has a database of its own.
    private static void matrix(CourseRoom smallRoom) {
        var small = filledGradebook(smallRoom, 100);
        var large = filledGradebook(new CourseRoom().started(), 1_000);
        double smallFirst = seconds(small);
        double largeFirst = seconds(large);
        var smallTimes = new double[TIMES];
        var largeTimes = new double[TIMES];
        for (int i = 0; i < TIMES; i++) {
            smallTimes[i] = seconds(small);
            largeTimes[i] = seconds(large);
        }
        System.out.println(smallFirst + " " + median(smallTimes) + " " + largeFirst + " " + median(largeTimes));
    }

    /// Submits one attempt for each learner and assignment, and returns the page's call that loads the gradebook.
    private static Runnable filledGradebook(CourseRoom room, int size) {
        var people = learners(room, size);
        var grader = room.accounts.firstInstructor();
        var mark = new ManualMark(
                "check-3", BigDecimal.TWO, List.of(), "", grader.id(), "", Instant.EPOCH, Optional.empty(), 1);
        for (int i = 0; i < ASSIGNMENTS; i++) {
            var assignment = room.assign(room.plan());
            room.accounts
                    .database
                    .transactions()
                    .executeWithoutResult(_ -> people.forEach(learner -> {
                        var attempt = judged(room, assignment, learner, 1);
                        if (attempt.value() % 3 == 0) {
                            room.marks.put(attempt, mark);
                        }
                    }));
        }
        var id = room.theClass().id();
        return () -> {
            room.atTheDesk();
            if (room.gradebook.matrix(id).count(GradeCell.Status.GRADED) != (long) size * ASSIGNMENTS) {
                throw new IllegalStateException("The gradebook of " + size + " learners is incomplete.");
            }
        };
    }

    private static void grid(CourseRoom room, List<Person> people) {
        var assignment = room.assign(room.plan());
        for (int i = 0; i < 4 * LEARNERS; i++) {
            var attempt = judged(room, assignment, people.get(i % LEARNERS), 1 + i / LEARNERS);
            if (i % 3 == 0) {
                room.marking.mark(attempt, new MarkGiven("check-3", BigDecimal.TWO, List.of(), "Nearly.", 0));
            }
        }
        var rows = new ArrayList<GradeRow>();
        double first = seconds(() -> rows.addAll(room.gradebook.rows(assignment.id())));
        double again = again(() -> room.gradebook.rows(assignment.id()));
        double sorted = seconds(() -> arranged(rows));
        System.out.println(first + " " + again + " " + sorted + " " + again(() -> arranged(rows)));
    }

    private static List<GradeRow> arranged(List<GradeRow> rows) {
        return rows.stream()
                .filter(row -> row.learner().person().name().contains("1"))
                .sorted(Comparator.comparing((GradeRow row) -> row.points().orElse(BigDecimal.ZERO))
                        .reversed())
                .toList();
    }

    private static void csv(CourseRoom room, List<Person> people) {
        var columns = new ArrayList<Assignment>();
        for (int i = 0; i < 20; i++) {
            columns.add(room.assign(room.plan()));
        }
        var table = table(columns);
        double pure = seconds(
                () -> GradeFiles.write("", table, List.of(), ExportShape.CANVAS, Locale.ENGLISH, Instant.EPOCH));
        double pureAgain =
                again(() -> GradeFiles.write("", table, List.of(), ExportShape.CANVAS, Locale.ENGLISH, Instant.EPOCH));
        for (var column : columns) {
            people.forEach(person -> judged(room, column, person, 1));
        }
        var id = room.theClass().id();
        var all = columns.stream().map(Assignment::id).collect(Collectors.toSet());
        double whole = seconds(() -> room.exports.grades(id, all, ExportShape.CANVAS, Locale.ENGLISH, false));
        double wholeAgain = again(() -> room.exports.grades(id, all, ExportShape.CANVAS, Locale.ENGLISH, false));
        System.out.println(pure + " " + pureAgain + " " + whole + " " + wholeAgain);
    }

    private static GradeMatrix table(List<Assignment> assignments) {
        var columns = GradeMatrix.Column.of(assignments);
        var rows = new ArrayList<GradeMatrix.Row>();
        for (int i = 1; i <= 2_000; i++) {
            var cells = new ArrayList<GradeCell>();
            for (var assignment : assignments) {
                cells.add(
                        GradeCell.graded(BigDecimal.valueOf(i * assignment.id().value() % 10_000, 2)));
            }
            var person = new Person(new PersonId(i), "Learner " + i, Role.LEARNER);
            rows.add(GradeMatrix.Row.of(new Member(person, Instant.EPOCH), columns, cells));
        }
        return new GradeMatrix(columns, rows);
    }

    private static AttemptId judged(CourseRoom room, Assignment assignment, Person learner, int number) {
        var checks = IntStream.range(0, 10)
                .mapToObj(i -> new CheckResult("check-" + i, Verdict.State.PARTLY, i, 10))
                .toList();
        return room.judged(assignment, learner, number, checks);
    }

    private static double again(Runnable what) {
        var times = new double[TIMES];
        for (int i = 0; i < TIMES; i++) {
            times[i] = seconds(what);
        }
        return median(times);
    }

    private static double median(double[] times) {
        Arrays.sort(times);
        return times[TIMES / 2];
    }

    private static double seconds(Runnable what) {
        long start = System.nanoTime();
        what.run();
        return (System.nanoTime() - start) / 1e9;
    }
}
