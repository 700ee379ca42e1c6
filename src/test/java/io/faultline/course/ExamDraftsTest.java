package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.LateRule;
import io.faultline.course.assignments.SeedKind;
import io.faultline.course.assignments.StartResult;
import io.faultline.course.exams.Exams;
import io.faultline.course.grades.CheckResult;
import io.faultline.grading.Answered;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.DraftLab;
import io.faultline.workbench.model.AttemptId;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Automatic submission uses the last drafts that were received in time.
@Tag("database")
class ExamDraftsTest {

    private static final String ESSAY = "essay";
    private static final String QUESTIONS = """
              - id: essay
                step: move
                points: 10
                answer: { kind: text, min: 5, ask: "Why?" }
                rubric: [{ id: reason, points: 10, text: Gives a reason. }]
              - id: nodes
                step: move
                points: 10
                answer: { kind: number, ask: "How many nodes are there?", tries: 2 }
                truth: "double(nodes.size())"
                tolerance: 0
              - id: empty
            """;

    private final LabLibrary library;
    private final AttemptId attempt;
    private CourseRoom room;

    ExamDraftsTest(@TempDir Path folder) {
        library = DraftLab.in(folder)
                .with("lab.yaml", "  - id: empty\n", QUESTIONS)
                .with("text/move.md", "{checks=moved", "{checks=moved,essay,nodes")
                .library();
        room = new CourseRoom(library).started();
        var exam = room.assign(new AssignmentPlan(
                DraftLab.ID,
                "",
                Mode.EXAM,
                Dates.from(room.accounts.clock.instant()),
                AttemptRule.ONCE,
                new LateRule.NotAccepted(),
                SeedKind.SAME_FOR_ALL,
                BigDecimal.ONE));
        room.get(Exams.class).configure(exam.id(), ExamClass.HOUR);
        room.learner("Zoë");
        attempt = ((StartResult.At) room.assignments.start(exam.id())).attempt();
        room.bench.answer(attempt, ESSAY, "Saved.");
    }

    @AfterEach
    void signOut() {
        room.accounts.actAsNobody();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastDraftBeforeTheDeadlineIsGraded(boolean restart) {
        room.accounts.clock.pass(Duration.ofHours(1).minusMillis(1));
        room.bench.drafts.keep(attempt, ESSAY, "Saved. In time.");
        room.bench.drafts.keep(attempt, "nodes", "4");
        if (restart) {
            restart();
        }
        room.accounts.clock.pass(Duration.ofMillis(1));
        room.bench.drafts.keep(attempt, ESSAY, "Saved. In time. Too late.");
        collect();

        assertThat(graded(ESSAY).answer()).isEqualTo("Saved. In time.");
        assertThat(graded("nodes").points()).isEqualTo(10);
        restart();
        var replayed = room.bench.workbench.enter(attempt).look().join().sheet().orElseThrow();
        assertThat(replayed.answer(ESSAY).map(Answered::given)).contains("Saved. In time.");
    }

    @Test
    void submittingAfterTheDeadlineUsesTheDraftToo() {
        room.bench.drafts.keep(attempt, ESSAY, "Saved. In time.");
        room.accounts.clock.pass(Duration.ofHours(1));
        room.bench.handIn(attempt);

        assertThat(graded(ESSAY).answer()).isEqualTo("Saved. In time.");
    }

    @Test
    void anOlderDraftDoesNotReplaceANewerAnswer() {
        room.bench.drafts.keep(attempt, ESSAY, "An older draft.");
        room.bench.answer(attempt, ESSAY, "A newer answer.");
        room.accounts.clock.pass(Duration.ofHours(1));
        collect();

        assertThat(graded(ESSAY).answer()).isEqualTo("A newer answer.");
    }

    @Test
    void aTextThatIsTooShortAndAnUnconfirmedChangeOfANumberReplaceNothing() {
        room.bench.answer(attempt, "nodes", "3");
        room.bench.drafts.keep(attempt, "nodes", "4");
        room.bench.drafts.keep(attempt, ESSAY, "No");
        room.accounts.clock.pass(Duration.ofHours(1));
        collect();

        assertThat(graded(ESSAY).answer()).isEqualTo("Saved.");
        assertThat(graded("nodes").answer()).isEqualTo("3");
    }

    /// Continues with the same database and no attempt in memory.
    private void restart() {
        room = new CourseRoom(library, room.accounts);
    }

    private void collect() {
        room.deadlines.runPeriodically();
        room.bench.commit();
    }

    private CheckResult graded(String check) {
        room.atTheDesk();
        var grade = room.gradebook.sheet(attempt);
        assertThat(grade.standing().handedIn()).isPresent();
        return grade.sheet().check(check).orElseThrow().result();
    }
}
