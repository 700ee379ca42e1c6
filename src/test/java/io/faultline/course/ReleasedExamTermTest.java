package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.account.AccountRoom;
import io.faultline.account.Database;
import io.faultline.account.SignInResult;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.format.ScenarioText;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.FirstSignInResult;
import io.faultline.course.export.ExportShape;
import io.faultline.database.DataFolder;
import io.faultline.database.MigratedDatabase;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.planning.report.ReportMarkdown;
import io.faultline.planning.workshop.BrowserToken;
import io.faultline.planning.workshop.WorkshopId;
import io.faultline.planning.workshop.WorkshopServicesFixture;
import io.faultline.planning.workshop.Workshops;
import io.faultline.ui.course.mine.LearnerTexts;
import io.faultline.ui.result.ResultTexts;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Standing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The term that release d2f01924 wrote: sign-ins, receipts, grades, result pages, the workshop and the audit log.
/// `ReleasedDataTest` resumes its attempts.
@Tag("long")
class ReleasedExamTermTest {

    private static final Path DATA = Path.of("src/test/resources/released/d2f01924/data");
    private static final String ADDRESS = "127.0.0.1";
    private static final ClassId CLASS = new ClassId(1);

    @Test
    void theTermOpensWhole(@TempDir Path folder) throws IOException {
        Files.copy(DATA.resolve("term.mv.db"), folder.resolve("faultline.mv.db"));
        var source = MigratedDatabase.open(new DataFolder(folder));
        var accounts = new AccountRoom(new Database(source));
        try {
            accounts.clock.set(Instant.parse("2026-12-28T08:00:00Z"));
            var room = new CourseRoom(LabLibrary.shipped(), accounts, new GivenAttempts(accounts.database.sql()));
            assertLearners(room);
            assertStaff(room);
            assertAttempts(room, DATA, 11);
        } finally {
            accounts.actAsNobody();
            source.dispose();
        }
    }

    private static void assertLearners(CourseRoom room) {
        signIn(room, "B6N-KBK", "Zoë Müller", "lizard-arrow-issue-cedar");
        assertThat(LearnerTexts.total(room)).startsWith("71.77%Total");
        assertThat(ResultTexts.of(room, new AttemptId(4)))
                .startsWith("Midterm exam")
                .contains("Released grade71of 100 points", "2PW9-VV3P", "Why it matters", "Met: ")
                .doesNotContain("Grading pending", "still to be graded");
        assertThat(ResultTexts.of(room, new AttemptId(1)))
                .contains("Released grade17.5of 24 pointsPassed", "Chosen design", "Graded by Tove Lindqvist: 13.5")
                .doesNotContain("# Storage Spaces Direct", "decide-4ea");
        signIn(room, "B6N-KBK", "Seán O'Brien", "spirit-please-balcony-speed");
        assertThat(LearnerTexts.total(room)).startsWith("69.09%Provisional total");
        assertThat(ResultTexts.of(room, new AttemptId(5)))
                .contains("54of 100 pointsNot passed", "is 68 of 100, from attempt 2", "Met: ", "Not met: ");
        signIn(room, "B6N-KBK", "=A1+1", "turn-bowl-add-polar");
        assertThat(room.bench.workbench.tries(new AttemptId(35))).hasSize(2);
        signIn(room, "B6N-KBK", "<b>x</b>", "power-cap-union-oxygen");
        var exam = room.bench.workbench.enter(new AttemptId(39)).access();
        assertThat(exam.state()).isEqualTo(AttemptAccess.State.PAUSED);
        assertThat(exam.remaining(room.accounts.clock.instant()).orElseThrow())
                .isBetween(Duration.ofSeconds(338), Duration.ofSeconds(340));
        assertThat(ResultTexts.of(room, new AttemptId(39)))
                .contains("steps complete")
                .doesNotContain("of 100");
        signIn(room, "J32-X3N", "Zoë Müller", "maple-palm-flight-jazz");
        assertThat(LearnerTexts.total(room)).startsWith("No total yet");
        assertThat(room.joining.firstSignIn("7X5T-N9C9-NWQS-YSWH", ADDRESS))
                .isInstanceOf(FirstSignInResult.Accepted.class);
    }

    private static void assertStaff(CourseRoom room) throws IOException {
        for (String name : List.of("Tove Lindqvist", "instructor")) {
            actAs(room, room.accounts.accounts.signInInstructor(name, "kept-since-d2f01924", ADDRESS));
            assertThat(room.gradebook.matrix(CLASS).rows()).hasSize(5);
        }
        assertThat(room.audit.verify(room.tables.courseOf(CLASS))).isEqualTo(new AuditCheck.Whole(36));
        var all = room.assignments.of(CLASS).stream().map(Assignment::id).collect(Collectors.toSet());
        var export = room.exports.grades(CLASS, all, ExportShape.SPREADSHEET, Locale.US, false);
        assertThat(new String(export.content(), StandardCharsets.UTF_8).lines())
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(DATA.resolve("term-grades.csv")));
        var workshops = room.get(Workshops.class);
        var workshop = workshops.find(new WorkshopId(1), BrowserToken.NONE).orElseThrow();
        assertThat(workshop.title()).isEqualTo("Northfield server room");
        assertThat(workshop.participants()).hasSize(1);
        assertThat(workshop.actions()).hasSize(1);
        assertThat(workshop.participants().getFirst().position().orElseThrow().reason())
                .isEqualTo("We already own the array and three hosts.");
        var inputs = workshops.inputs(workshop.id(), BrowserToken.NONE);
        assertThat(inputs.revision()).isEqualTo(3);
        assertThat(ScenarioText.of(inputs.given())).contains("hostMemory: 96GB", "sharedStorage: yes", "witness: yes");
        assertThat(inputs.environment()).isPresent();
        assertThat(inputs.scenario().have().get(ScenarioField.PEAK_CPU_CORES)).isEmpty();
        assertThat(inputs.inventory().orElseThrow().collected()).isNull();
        assertThat(inputs.vms())
                .allMatch(vm -> vm.source().id().isEmpty() && vm.source().dynamicMemory() == null);

        new WorkshopServicesFixture(room.accounts, room.bench.workbench)
                .facilitation.importInventory(workshop.id(), inputs.inventory().orElseThrow(), 3);
        assertThat(workshops.inputs(workshop.id(), BrowserToken.NONE).given()).isEqualTo(inputs.given());
        assertThat(ReportMarkdown.write(
                        workshops.report(workshop.id(), 1, BrowserToken.NONE).orElseThrow()))
                .isEqualToNormalizingNewlines(Files.readString(DATA.resolve("term-workshop-record.txt")));
    }

    static void assertAttempts(CourseRoom room, Path data, int graded) throws IOException {
        try (var file = Files.newBufferedReader(data.resolve("term-attempts.csv"))) {
            var rows = CSVFormat.DEFAULT.builder().setHeader().get().parse(file).getRecords();
            assertThat(rows)
                    .filteredOn(row -> !row.get("LAB").isEmpty())
                    .hasSize(graded)
                    .allSatisfy(row -> {
                        var id = new AttemptId(Long.parseLong(row.get("ATTEMPT")));
                        Standing standing = room.bench.standings.of(List.of(id)).getFirst();
                        assertThat(List.of(standing.earned(), standing.possible(), standing.stepsDone()))
                                .map(Object::toString)
                                .containsExactly(row.get("EARNED"), row.get("POSSIBLE"), row.get("STEPS_DONE"));
                        assertThat(standing.handedIn().map(Receipt::code).orElse(""))
                                .isEqualTo(row.get("RECEIPT"));
                    });
        }
    }

    static void signIn(CourseRoom room, String code, String name, String phrase) {
        actAs(room, room.joining.comeBack(code, name, phrase, ADDRESS));
    }

    static void actAs(CourseRoom room, SignInResult result) {
        room.accounts.actAs(((SignInResult.SignedIn) result).admission());
    }
}
