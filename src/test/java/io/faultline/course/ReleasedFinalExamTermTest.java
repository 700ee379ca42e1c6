package io.faultline.course;

import static io.faultline.course.ReleasedExamTermTest.actAs;
import static io.faultline.course.ReleasedExamTermTest.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassId;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.course.mine.LearnerTexts;
import io.faultline.workbench.ReleasedDatabase;
import io.faultline.workbench.TestBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The term that release 69d35725 wrote, with practice, a final exam and a workshop. `ReleasedDataTest` resumes its
/// attempts.
@NullMarked
@Tag("long")
class ReleasedFinalExamTermTest {
    private static final Path DATA = Path.of("src/test/resources/released/69d35725/data");
    private static final String CLASS_CODE = "JV7-9T3";
    private static final ClassId CLASS = new ClassId(3);

    @Test
    void theTermOpensWhole(@TempDir Path folder) throws IOException {
        new ReleasedDatabase("69d35725/data/term").copyTo(folder);
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.parse("2027-01-06T08:00:00Z"));
            var services = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            services.get(FinalExamMigration.class).afterSingletonsInstantiated();
            try {
                signIn(services, CLASS_CODE, "Zoë Okafor", "reveal-retire-friday-moment");
                assertThat(LearnerTexts.total(services)).startsWith("90.21%");
                signIn(services, CLASS_CODE, "<b>x</b>", "worth-pump-calm-sheep");
                assertThat(LearnerTexts.total(services)).startsWith("21.15%");

                actAs(services, accounts.accounts.signInInstructor("instructor", "kept-since-69d35725", "127.0.0.1"));
                assertClass(services);
                assertThat(ReportMarkdown.write(services.get(Workshops.class)
                                .report(new WorkshopId(1), 1, BrowserToken.NONE)
                                .orElseThrow()))
                        .isEqualToNormalizingNewlines(Files.readString(DATA.resolve("term-workshop-record.txt")));
            } finally {
                accounts.actAsNobody();
            }
        }
    }

    @Test
    void aDraftMustPassTodaysChecks(@TempDir Path folder) throws IOException {
        try (TestBench bench = new ReleasedDatabase("69d35725/data/term").open(folder)) {
            assertThat(bench.sql.queryForList("select kind || ' ' || state from authored_lab_check", String.class))
                    .containsExactly("QUICK QUEUED");
            assertThat(bench.sql.queryForList("select earlier_notation from authored_lab_file", Boolean.class))
                    .containsOnly(true);
        }
    }

    private static void assertClass(CourseRoom services) {
        assertThat(services.audit.verify(services.tables.courseOf(CLASS))).isInstanceOf(AuditCheck.Whole.class);
        assertThat(services.assignments.of(CLASS)).hasSize(17);
    }
}
