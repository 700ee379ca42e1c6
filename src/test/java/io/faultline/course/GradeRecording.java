package io.faultline.course;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassId;
import io.faultline.course.export.ExportShape;
import io.faultline.course.export.GradeFiles;
import io.faultline.course.grades.GradeMatrix;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.grades.PassMark;
import io.faultline.lab.reader.LabLibrary;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.jdbc.core.JdbcTemplate;

/// Describes the grades of a database as lines that a later build must reproduce.
@NullMarked
public final class GradeRecording {

    private static final Instant TODAY = Instant.parse("2027-01-06T08:00:00Z");

    private GradeRecording() {}

    /// Returns the grade export of each class, and who passes each assignment.
    public static List<String> of(DataSource source) {
        List<Long> classes = new JdbcTemplate(source)
                .queryForList("select distinct class_id from assignment order by class_id", Long.class);
        if (classes.isEmpty()) {
            return List.of();
        }
        var accounts = new AccountRoom(new Database(source));
        accounts.clock.set(TODAY);
        var services = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
        try {
            accounts.firstInstructor.run(new DefaultApplicationArguments());
            accounts.firstInstructor();
            return classes.stream()
                    .flatMap(id -> grades(services, new ClassId(id)).stream())
                    .toList();
        } finally {
            accounts.actAsNobody();
        }
    }

    private static List<String> grades(CourseRoom services, ClassId id) {
        // The recordings have a column for each part of a final exam, and the learners in the order of joining.
        List<Assignment> assignments = services.assignmentTables.withLabs(id);
        GradeMatrix matrix = services.get(GradeMatrices.class)
                .load(services.tables.findClass(id).orElseThrow(), GradeMatrix.Column.of(assignments));
        var enrolled = new GradeMatrix(
                matrix.columns(),
                matrix.rows().stream().filter(row -> row.learner().isIn()).toList());
        byte[] export = GradeFiles.write("", enrolled, List.of(), ExportShape.SPREADSHEET, Locale.US, TODAY)
                .content();
        List<String> lines = new ArrayList<>();
        new String(export, StandardCharsets.UTF_8).lines().forEach(line -> lines.add("grade export " + line));
        for (Assignment assignment : assignments) {
            PassMark mark = PassMark.of(services.bench.labs.lab(
                    assignment.lab().id(), assignment.lab().hash()));
            for (GradeRow row : services.gradebook.rows(assignment.id())) {
                mark.points(row)
                        .ifPresent(
                                points -> lines.add("grade " + assignment.id().value() + "/"
                                        + row.learner().person().id().value() + " "
                                        + points.stripTrailingZeros().toPlainString()
                                        + (mark.fails(row) ? " failed" : " passed")));
            }
        }
        return lines;
    }
}
