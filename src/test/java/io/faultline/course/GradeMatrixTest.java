package io.faultline.course;

import static io.faultline.course.grades.GradeCell.Status.GRADED;
import static io.faultline.course.grades.GradeCell.Status.IN_PROGRESS;
import static io.faultline.course.grades.GradeCell.Status.MISSING;
import static io.faultline.course.grades.GradeCell.Status.NOT_DUE;
import static io.faultline.course.grades.GradeCell.Status.OVERDUE;
import static io.faultline.course.grades.GradeCell.Status.TO_GRADE;
import static io.faultline.course.grades.GradeCell.Status.WITHDRAWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.person.Person;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.export.ExportShape;
import io.faultline.course.export.GradeExport;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.WeightedTotal;
import io.faultline.course.marks.MarkGiven;
import io.faultline.course.marks.OverrideGiven;
import io.faultline.course.store.StaffTable;
import io.faultline.grading.Verdict;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.workbench.model.AttemptId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.security.access.AccessDeniedException;

/// The gradebook of a class and its exports, from stored attempts.
@Tag("database")
class GradeMatrixTest {

    /// Outside a transaction, each query takes a connection of its own.
    private final AtomicInteger connections = new AtomicInteger();

    private final DataSource counting =
            new DelegatingDataSource(Database.empty().source()) {
                @Override
                public Connection getConnection() throws SQLException {
                    connections.incrementAndGet();
                    return super.getConnection();
                }
            };
    private final CourseRoom room =
            new CourseRoom(LabLibrary.shipped(), new AccountRoom(new Database(counting))).started();
    private final ClassId classId = room.theClass().id();

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @Test
    void missingWorkCountsAsZeroOnlyAfterTheLearnersOwnDeadline() {
        var people = room.learners("Zoë Adler", "Ann Zed", "Bo Lind", "Cy Moss", "Di Noor", "Ed Oak");
        var first = assign("First");
        var second = assign("Second");
        people.subList(0, 5).forEach(person -> submit(first, person, 1, partly("a", 80, 100)));
        room.assignmentTables.allow(second.id(), new Allowance(people.get(2).id(), 60 * 48, Optional.empty(), "Ill."));
        var open = submit(second, people.get(3), 1, partly("a", 50, 100));
        sql("update attempt set handed_in_at = null where id = " + open.value());
        room.enrolments.leave(classId, people.get(4).id(), room.accounts.clock.instant());
        room.enrolments.leave(classId, people.get(5).id(), room.accounts.clock.instant());
        assertRow("Zoë Adler", "80.00", false, GRADED, NOT_DUE);
        assertRow("Cy Moss", "80.00", false, GRADED, IN_PROGRESS);

        room.accounts.clock.pass(Duration.ofHours(25));
        assertThat(room.gradebook.matrix(classId).rows())
                .extracting(GradeMatrix.Row::name)
                .containsExactly("Zoë Adler", "Bo Lind", "Cy Moss", "Di Noor", "Ann Zed");
        assertRow("Zoë Adler", "40.00", false, GRADED, MISSING);
        assertRow("Bo Lind", "80.00", false, GRADED, NOT_DUE);
        assertRow("Cy Moss", "40.00", true, GRADED, OVERDUE);
        assertRow("Di Noor", "", false, GRADED, WITHDRAWN);

        room.tables.close(classId, room.accounts.clock.instant());
        assertRow("Bo Lind", "40.00", false, GRADED, MISSING);
    }

    @Test
    void anAnswerThatCanRaiseTheGradeMakesTheTotalProvisional() {
        var people = room.learners("Ann", "Bo", "Cy", "Di");
        var first = assign("First");
        var second = assign("Second");
        var unread = new CheckResult("text", Verdict.State.WAITING, 0, 40);
        people.forEach(person -> submit(first, person, 1, partly("a", 90, 100)));
        var ann = submit(second, people.get(0), 1, partly("a", 30, 60), unread);
        // A second attempt is worth 80%, so it can reach 80 points: more than Bo has, and less than Cy has.
        submit(second, people.get(1), 1, partly("a", 60, 60), partly("text", 10, 40));
        submit(second, people.get(1), 2, partly("a", 60, 60), unread);
        submit(second, people.get(2), 1, partly("a", 60, 60), partly("text", 25, 40));
        submit(second, people.get(2), 2, partly("a", 60, 60), unread);
        submit(second, people.get(3), 1, partly("a", 30, 60), unread);
        room.awards.give(second.id(), people.get(3).id(), OverrideGiven.total(BigDecimal.TEN, "On paper.", 0));
        assertRow("Ann", "90.00", true, GRADED, TO_GRADE);
        assertRow("Bo", "90.00", true, GRADED, TO_GRADE);
        assertRow("Cy", "87.50", false, GRADED, GRADED);
        assertRow("Di", "50.00", false, GRADED, GRADED);
        assertThat(export(ExportShape.CANVAS, first, second).incomplete()).isEqualTo(2);

        room.marking.mark(ann, new MarkGiven("text", new BigDecimal("20.01"), List.of(), "", 0));
        assertRow("Ann", "70.01", false, GRADED, GRADED);
    }

    /// The reference works in whole numbers: hundredths of a point, thousandths of a weight, one common
    /// denominator.
    @Test
    void totalsEqualAnIndependentCalculationInWholeNumbers() {
        var random = new Random(35);
        var id = assign("Any").id();
        var pool = new ArrayList<GradeMatrix.Column>();
        int[] maxima = {0, 3, 7, 40, 90, 100, 110, 113};
        int[] weights = {0, 1, 333, 1_000, 2_500, 1_000_000};
        for (int maximum : maxima) {
            for (int weight : weights) {
                sql("update assignment set possible = " + maximum + ", weight = " + BigDecimal.valueOf(weight, 3));
                pool.add(new GradeMatrix.Column(room.assignmentTables.find(id).orElseThrow(), ""));
            }
        }
        long common = 7L * 9 * 11 * 113 * 200;
        for (int round = 0; round < 2_000; round++) {
            var columns = new ArrayList<GradeMatrix.Column>();
            var cells = new ArrayList<GradeCell>();
            var earned = BigInteger.ZERO;
            long weightSum = 0;
            for (int left = random.nextInt(1, round % 2 == 0 ? 4 : 31); left > 0; left--) {
                int pick = random.nextInt(pool.size());
                int maximum = maxima[pick / weights.length];
                long weight = weights[pick % weights.length];
                int cents = random.nextInt(maximum * 100 + 1);
                var status = List.of(GRADED, GRADED, GRADED, TO_GRADE, MISSING, OVERDUE, IN_PROGRESS, NOT_DUE)
                        .get(random.nextInt(8));
                columns.add(pool.get(pick));
                cells.add(new GradeCell(
                        status,
                        Optional.of(BigDecimal.valueOf(cents, 2)).filter(_ -> status == GRADED || status == TO_GRADE)));
                if (maximum > 0 && (status == GRADED || status == MISSING || status == OVERDUE)) {
                    weightSum += weight;
                    earned = earned.add(BigInteger.valueOf(status == GRADED ? weight * cents * (common / maximum) : 0));
                }
            }
            var divisor = BigInteger.valueOf(weightSum * common);
            Optional<BigDecimal> expected = weightSum == 0
                    ? Optional.empty()
                    : Optional.of(new BigDecimal(
                            earned.multiply(BigInteger.valueOf(200))
                                    .add(divisor)
                                    .divide(divisor.shiftLeft(1)),
                            2));
            assertThat(WeightedTotal.of(columns, cells).percent()).isEqualTo(expected);
        }
    }

    @Test
    void anExportHasOnlyTheSelectedAssignmentsUnderStableHeadings() {
        var ann = room.learners("Ann").getFirst();
        var exam = assign("Lab");
        var homework = assign("Lab");
        submit(exam, ann, 1, partly("a", 11, 100));
        submit(homework, ann, 1, partly("a", 22, 100));
        room.gradebook.release(homework.id());
        var export = export(ExportShape.CANVAS, homework);
        assertThat(new String(export.content(), StandardCharsets.UTF_8))
                .contains("Section,Lab [2]\r\n")
                .endsWith("Ann,,,,,22.00\r\n");
        assertThat(export.unreleased()).isEmpty();
        assertThat(room.audited(AuditKind.EXPORTED)).hasSize(1);
        assertThat(export(ExportShape.CANVAS, exam, homework).unreleased()).containsExactly("Lab");
        assertThatThrownBy(() -> export(ExportShape.CANVAS)).hasMessage("Select at least one assignment.");
        assertThatThrownBy(() -> room.exports.grades(
                        classId, Set.of(new AssignmentId(999)), ExportShape.CANVAS, Locale.UK, false))
                .isInstanceOf(AccessDeniedException.class);

        var assistant = room.accounts.instructor("assistant");
        assertThatThrownBy(() -> room.gradebook.matrix(classId)).isInstanceOf(AccessDeniedException.class);
        room.get(StaffTable.class).setRole(classId, assistant.id(), StaffRole.ASSISTANT);
        assertThat(room.gradebook.matrix(classId).rows()).hasSize(1);
        assertThatThrownBy(() ->
                        room.exports.grades(classId, Set.of(homework.id()), ExportShape.WORKBOOK, Locale.UK, false))
                .isInstanceOf(ClassPermissionException.class);
    }

    @Test
    void theWorkbookHasNumbersAsNumbersAndUserTextAsText() throws IOException {
        var people = room.learners("Ann Zed", "Zoë Adler");
        room.enrolments.know(classId, people.get(1).id(), new Identity("007", "=1+1", "<&>@x.org", "10-12", ""));
        var homework = assign("=SUM(A1)");
        var exam = assign("2026");
        sql("update assignment set weight = 2.5 where id = " + exam.id().value());
        submit(homework, people.get(1), 1, partly("a", 80, 100));
        submit(exam, people.get(1), 1, partly("a", 45, 100));
        room.gradebook.release(homework.id());
        room.accounts.clock.pass(Duration.ofDays(2));
        var rows = read(export(ExportShape.WORKBOOK, homework, exam));
        assertThat(rows.get(0).getCellText(0)).isEqualTo("Contains unreleased grades: 2026");
        assertThat(values(rows.get(1))).containsExactly("Maximum points", 100.0, 100.0);
        assertThat(values(rows.get(2))).containsExactly("Weight", 1.0, 2.5);
        assertThat(values(rows.get(3))).containsExactly("Released", "Yes", "No");
        assertThat(values(rows.get(4))).containsSequence("Section", "=SUM(A1)", "2026", "Total (%)");
        assertThat(values(rows.get(5)))
                .containsExactly("Zoë Adler", "007", "=1+1", "<&>@x.org", "10-12", 80.0, 45.0, 55.0, "No", 2.0);
        assertThat(values(rows.get(6))).containsExactly("Ann Zed", "Missing", "Missing", 0.0, "No", 2.0);

        var released = read(export(ExportShape.WORKBOOK, homework));
        assertThat(released.get(0).getCellText(0)).isEqualTo("All grades in this file are released.");
        assertThat(values(released.get(5))).endsWith("10-12", 80.0, 80.0, "No", 1.0);
    }

    @Test
    void moreLearnersNeedNoMoreQueries() {
        var lab = assign("Lab");
        var queries = new ArrayList<Integer>();
        for (var names : List.of(List.of("Ann"), List.of("Bo", "Cy", "Di", "Ed"))) {
            room.learners(names.toArray(String[]::new)).forEach(person -> submit(lab, person, 1, partly("a", 1, 100)));
            connections.set(0);
            room.gradebook.matrix(classId);
            queries.add(connections.get());
        }
        assertThat(room.gradebook.matrix(classId).count(GRADED)).isEqualTo(5);
        assertThat(queries.getLast()).isPositive().isEqualTo(queries.getFirst());
    }

    private static List<Row> read(GradeExport export) throws IOException {
        try (var workbook = new ReadableWorkbook(new ByteArrayInputStream(export.content()))) {
            return workbook.getFirstSheet().read();
        }
    }

    private static List<Object> values(Row row) {
        var values = new ArrayList<Object>();
        for (Cell cell : row) {
            if (cell != null && cell.getType() != CellType.EMPTY) {
                assertThat(cell.getType()).isIn(CellType.STRING, CellType.NUMBER);
                values.add(cell.getType() == CellType.NUMBER ? cell.asNumber().doubleValue() : cell.asString());
            }
        }
        return values;
    }

    private GradeExport export(ExportShape shape, Assignment... selected) {
        var ids = Stream.of(selected).map(Assignment::id).collect(Collectors.toSet());
        return room.exports.grades(classId, ids, shape, Locale.UK, false);
    }

    private void assertRow(String name, String total, boolean provisional, GradeCell.Status... statuses) {
        var row = room.gradebook.matrix(classId).rows().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        assertThat(row.cells()).extracting(GradeCell::status).containsExactly(statuses);
        assertThat(row.total().percent().map(BigDecimal::toPlainString).orElse(""))
                .isEqualTo(total);
        assertThat(row.total().provisional()).isEqualTo(provisional);
    }

    /// Assigns a lab of 100 points that is due in a day.
    private Assignment assign(String title) {
        var id = room.assign(room.plan()).id();
        sql("update assignment set possible = 100, title = '" + title + "' where id = " + id.value());
        return room.assignmentTables.find(id).orElseThrow();
    }

    private AttemptId submit(Assignment assignment, Person learner, int number, CheckResult... checks) {
        return room.judged(assignment, learner, number, List.of(checks));
    }

    private static CheckResult partly(String check, int points, int possible) {
        return new CheckResult(check, Verdict.State.PARTLY, points, possible);
    }

    private void sql(String statement) {
        room.accounts.database.sql().sql(statement).update();
    }
}
