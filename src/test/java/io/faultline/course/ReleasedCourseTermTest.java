package io.faultline.course;

import static io.faultline.course.ReleasedExamTermTest.actAs;
import static io.faultline.course.ReleasedExamTermTest.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.advisor.ScenarioField;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassId;
import io.faultline.course.export.ExportShape;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.course.mine.LearnerTexts;
import io.faultline.ui.result.ResultTexts;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The term that release d440a997 wrote, with the core course, an exam and a workshop. `ReleasedDataTest` resumes its
/// attempts.
@NullMarked
@Tag("long")
class ReleasedCourseTermTest {
    private static final Path DATA = Path.of("src/test/resources/released/d440a997/data");
    private static final String CLASS_CODE = "BK2-VTV";
    private static final ClassId CLASS = new ClassId(2);

    @Test
    void theTermOpensWhole(@TempDir Path folder) throws IOException {
        Files.copy(DATA.resolve("term.mv.db"), folder.resolve("faultline.mv.db"));
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.parse("2027-01-03T08:00:00Z"));
            var services = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            try {
                assertLearners(services);
                actAs(services, accounts.accounts.signInInstructor("instructor", "kept-since-d440a997", "127.0.0.1"));
                assertClass(services);
                assertWorkshop(services.get(Workshops.class));
                ReleasedExamTermTest.assertAttempts(services, DATA, 11);
            } finally {
                accounts.actAsNobody();
            }
        }
    }

    private static void assertLearners(CourseRoom services) {
        signIn(services, CLASS_CODE, "Zoë Marchand", "metal-gnome-staple-valve");
        assertThat(LearnerTexts.total(services)).matches("(?s)81(\\.00)?%.*");
        var incident = services.bench.workbench.enter(new AttemptId(10)).lab().orElseThrow();
        assertThat(incident.incident().orElseThrow().ticket().orElseThrow().number())
                .isEqualTo(3181);

        signIn(services, CLASS_CODE, "=A1+1", "canary-age-wild-fawn");
        assertThat(LearnerTexts.total(services)).startsWith("27.71%");
        assertThat(ResultTexts.of(services, new AttemptId(2))).contains("Released grade94of 100 points");

        signIn(services, CLASS_CODE, "<b>x</b>", "try-below-moth-turn");
        assertThat(LearnerTexts.total(services)).startsWith("25.88%");
        assertThat(ResultTexts.of(services, new AttemptId(11))).contains("Released grade35of 100 points", "MON01");
    }

    private static void assertClass(CourseRoom services) throws IOException {
        assertThat(services.audit.verify(services.tables.courseOf(CLASS))).isEqualTo(new AuditCheck.Whole(33));
        assertThat(services.assignments.of(CLASS)).hasSize(16);
        var released = Stream.of(1, 2, 15, 16).map(AssignmentId::new).collect(Collectors.toSet());
        var export = services.exports.grades(CLASS, released, ExportShape.SPREADSHEET, Locale.US, false);
        assertThat(new String(export.content(), StandardCharsets.UTF_8).lines())
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(DATA.resolve("term-grades.csv")));
    }

    private static void assertWorkshop(Workshops workshops) {
        var id = new WorkshopId(1);
        assertThat(workshops.inputs(id, BrowserToken.NONE).given().have().get(ScenarioField.VM_COUNT))
                .contains(6);
        assertThat(ReportMarkdown.write(
                        workshops.report(id, 1, BrowserToken.NONE).orElseThrow()))
                .contains("Southgate clinic", "Inès Roux")
                .containsIgnoringCase("cloud witness");
    }
}
