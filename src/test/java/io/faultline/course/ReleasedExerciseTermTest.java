package io.faultline.course;

import static io.faultline.course.ReleasedExamTermTest.actAs;
import static io.faultline.course.ReleasedExamTermTest.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.authoring.SolutionRecording;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassId;
import io.faultline.course.export.ExportShape;
import io.faultline.course.live.Announcements;
import io.faultline.course.live.HelpRequests;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.course.mine.LearnerTexts;
import io.faultline.ui.result.ResultTexts;
import io.faultline.workbench.SavedEnvironments;
import io.faultline.workbench.model.AttemptId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The term that release 0b365305 wrote, with its recordings, saved environments, messages and priced workshop.
/// `ReleasedDataTest` resumes its attempts.
@NullMarked
@Tag("long")
class ReleasedExerciseTermTest {
    private static final Path DATA = Path.of("src/test/resources/released/0b365305/data");
    private static final String CLASS_CODE = "3HK-FW4";
    private static final ClassId CLASS = new ClassId(1);

    @Test
    void theTermOpensWhole(@TempDir Path folder) throws IOException {
        Files.copy(DATA.resolve("term.mv.db"), folder.resolve("faultline.mv.db"));
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.parse("2026-12-31T08:00:00Z"));
            var services = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            try {
                assertLearners(services);
                actAs(services, accounts.accounts.signInInstructor("instructor", "kept-since-0b365305", "127.0.0.1"));
                assertClass(services);
                assertThat(services.bench
                                .workbench
                                .enter(new AttemptId(5))
                                .look()
                                .join()
                                .notices())
                        .anyMatch(notice -> notice.text().endsWith("The attempt keeps the points that it earned."));
                assertRecordings(services);
                assertWorkshop(services.get(Workshops.class));
                ReleasedExamTermTest.assertAttempts(services, DATA, 7);
            } finally {
                accounts.actAsNobody();
            }
        }
    }

    private static void assertLearners(CourseRoom services) {
        signIn(services, CLASS_CODE, "Zoë Brandt", "story-bend-kelp-planet");
        assertThat(LearnerTexts.total(services)).matches("(?s)70(\\.00)?%Total.*");
        assertThat(ResultTexts.of(services, new AttemptId(2)))
                .contains("Released grade60of 100 points", "B6W2-4QJ2", "never saved by hand.");
        assertThat(services.get(SavedEnvironments.class).list())
                .map(SavedEnvironments.Summary::id)
                .containsExactly(2L);
        signIn(services, CLASS_CODE, "=A1+1", "mask-indigo-annex-rabbit");
        assertThat(LearnerTexts.total(services)).matches("(?s)25(\\.00)?%Total.*");
        signIn(services, CLASS_CODE, "<b>x</b>", "cavern-inlet-melon-spiral");
        assertThat(LearnerTexts.total(services)).matches("(?s)25(\\.00)?%Total.*");
    }

    private static void assertClass(CourseRoom services) throws IOException {
        assertThat(services.audit.verify(services.tables.courseOf(CLASS))).isEqualTo(new AuditCheck.Whole(14));
        var assignments =
                services.assignments.of(CLASS).stream().map(Assignment::id).collect(Collectors.toSet());
        var export = services.exports.grades(CLASS, assignments, ExportShape.SPREADSHEET, Locale.US, false);
        assertThat(new String(export.content(), StandardCharsets.UTF_8).lines())
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(DATA.resolve("term-grades.csv")));
        assertThat(services.get(Announcements.class).findSent(CLASS)).hasSize(1);
        assertThat(services.get(HelpRequests.class).findWaiting(CLASS))
                .singleElement()
                .satisfies(request -> {
                    assertThat(request.learner().name()).isEqualTo("<b>x</b>");
                    assertThat(request.attempt()).contains(new AttemptId(9));
                });
    }

    private static void assertRecordings(CourseRoom services) {
        var environments = services.get(SavedEnvironments.class);
        assertThat(environments.list()).map(SavedEnvironments.Summary::id).containsExactlyInAnyOrder(1L, 3L);
        assertThat(environments.find(1).orElseThrow().yaml()).contains("PAY01");
        var recordings = services.get(SolutionRecordings.class);
        assertThat(recordings
                        .findByLab("own-28f91c895e022cd325f7")
                        .orElseThrow()
                        .sandbox())
                .isEqualTo(new AttemptId(1));
        assertThat(recordings.listUnfinished()).map(SolutionRecording::sandbox).containsExactly(new AttemptId(10));
    }

    private static void assertWorkshop(Workshops workshops) {
        var id = new WorkshopId(1);
        assertThat(workshops.find(id, BrowserToken.NONE).orElseThrow().title()).isEqualTo("Eastbrook library");
        var inputs = workshops.inputs(id, BrowserToken.NONE);
        assertThat(inputs.vms()).hasSize(4);
        assertThat(ScenarioText.of(inputs.given())).contains("spareHosts: 2", "allowCloudServices: no", "EUR");
        assertThat(ReportMarkdown.write(
                        workshops.report(id, 1, BrowserToken.NONE).orElseThrow()))
                .contains("Eastbrook library", "N+2", "27,440.50");
    }
}
