package io.faultline.course;

import static io.faultline.course.ReleasedExamTermTest.actAs;
import static io.faultline.course.ReleasedExamTermTest.signIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.authoring.SolutionRecordings;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassId;
import io.faultline.course.export.ExportShape;
import io.faultline.database.DataFolder;
import io.faultline.database.RecoveringDataSource;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.runbook.rehearse.RehearsalVerdict;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.RunbookRehearsals;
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

/// The term that release 06b16967 wrote, with its incidents, build lab, waiver, workshop and rehearsal.
/// `ReleasedDataTest` resumes its attempts.
@NullMarked
@Tag("long")
class ReleasedIncidentTermTest {
    private static final Path DATA = Path.of("src/test/resources/released/06b16967/data");
    private static final String CLASS_CODE = "2JX-2CR";
    private static final ClassId CLASS = new ClassId(1);
    private static final String BUILD_LAB = "build-for-host-failure";

    @Test
    void theTermOpensWhole(@TempDir Path folder) throws IOException {
        Files.copy(DATA.resolve("term.mv.db"), folder.resolve("faultline.mv.db"));
        try (var source = RecoveringDataSource.open(new DataFolder(folder))) {
            var accounts = new AccountRoom(new Database(source));
            accounts.clock.set(Instant.parse("2027-01-02T08:00:00Z"));
            var services = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            try {
                assertLearners(services);
                actAs(services, accounts.accounts.signInInstructor("instructor", "kept-since-06b16967", "127.0.0.1"));
                assertClass(services);
                assertWorkshop(services);
                ReleasedExamTermTest.assertAttempts(services, DATA, 7);
            } finally {
                accounts.actAsNobody();
            }
        }
    }

    private static void assertLearners(CourseRoom services) {
        signIn(services, CLASS_CODE, "Zoë Lefèvre", "country-beret-colt-rattle");
        assertThat(LearnerTexts.total(services)).matches("(?s)24(\\.00)?%Total.*");
        var build = services.bench.workbench.enter(new AttemptId(7));
        assertThat(build.lab().orElseThrow().id()).isEqualTo(BUILD_LAB);
        assertThat(build.look().join().state().clusters())
                .singleElement()
                .asString()
                .contains("BRANCH");

        signIn(services, CLASS_CODE, "=A1+1", "distant-street-rye-funnel");
        assertThat(LearnerTexts.total(services)).startsWith("21.25%");
        assertThat(ResultTexts.of(services, new AttemptId(3))).contains("Released grade85of 100 points", "Waived by");
        var incident = services.bench.workbench.enter(new AttemptId(5)).lab().orElseThrow();
        assertThat(incident.incident().orElseThrow().ticket().orElseThrow().number())
                .isEqualTo(6426);

        signIn(services, CLASS_CODE, "<b>x</b>", "carpet-digit-may-waltz");
        assertThat(LearnerTexts.total(services)).matches("(?s)69\\.40?%Total.*");
        assertThat(ResultTexts.of(services, new AttemptId(4)))
                .contains("Released grade85of 100 points")
                .doesNotContain("Waived by");
        assertThat(ResultTexts.of(services, new AttemptId(6))).contains("H62H-H63N", "View debrief");
        var solved = services.bench.workbench.enter(new AttemptId(6));
        solved.look().join();
        var draw = solved.debrief()
                .orElseThrow()
                .lab()
                .incident()
                .orElseThrow()
                .draw()
                .orElseThrow();
        assertThat(draw.ticket().number()).isEqualTo(2446);
        assertThat(draw.detailsOf(draw.causes().getFirst()).explanation()).contains("6600");
        assertThat(ResultTexts.of(services, new AttemptId(8)))
                .contains("Released grade54of 100 points", "never saved by hand.");
    }

    private static void assertClass(CourseRoom services) throws IOException {
        assertThat(services.audit.verify(services.tables.courseOf(CLASS))).isEqualTo(new AuditCheck.Whole(22));
        var released = services.assignments.of(CLASS).stream()
                .map(Assignment::id)
                .filter(id -> id.value() != 3)
                .collect(Collectors.toSet());
        var export = services.exports.grades(CLASS, released, ExportShape.SPREADSHEET, Locale.US, false);
        assertThat(new String(export.content(), StandardCharsets.UTF_8).lines())
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(DATA.resolve("term-grades.csv")));
        assertThat(services.get(SavedEnvironments.class).find(1)).isPresent();
        assertThat(services.get(SolutionRecordings.class)
                        .findByLab("own-6b240457bf3ac4ee990a")
                        .orElseThrow()
                        .sandbox())
                .isEqualTo(new AttemptId(1));
    }

    private static void assertWorkshop(CourseRoom services) {
        var workshops = services.get(Workshops.class);
        var id = new WorkshopId(1);
        assertThat(workshops.find(id, BrowserToken.NONE).orElseThrow().title()).isEqualTo("Westvale College");
        assertThat(workshops.inputs(id, BrowserToken.NONE).vms()).hasSize(4);
        assertThat(ReportMarkdown.write(
                        workshops.report(id, 1, BrowserToken.NONE).orElseThrow()))
                .contains("Westvale College", "31,861.00", "410.00");
        var runbook = services.get(RunbookRehearsals.class).find(new AttemptId(9));
        assertThat(runbook.orElseThrow().procedures()).singleElement().satisfies(procedure -> {
            assertThat(procedure.title()).isEqualTo("Patch a host");
            assertThat(procedure.recording()).isPresent();
        });
        assertThat(services.get(RunbookRehearsals.class).results(id, BrowserToken.NONE))
                .singleElement()
                .satisfies(rehearsal -> {
                    assertThat(rehearsal.procedure()).isEqualTo("Patch a host");
                    assertThat(rehearsal.result().orElseThrow().verdict().kind())
                            .isEqualTo(RehearsalVerdict.Kind.PASSED);
                });
    }
}
