package io.faultline.course;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.grades.GradeCell;
import io.faultline.course.results.OutcomeCounts;
import io.faultline.course.results.TaskResult;
import io.faultline.grading.HintBought;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.lab.TextBlock;
import io.faultline.workbench.Attempt;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
@Tag("long")
@Tag("database")
class PracticeAssignmentTest {

    private static final String LAB = "migrate-between-processor-generations";

    private final FinalExamClass course = new FinalExamClass();
    private final ExamClass school = course.school;
    private final CourseRoom room = course.room;

    @Test
    void aLabIsDoneOnlyWhenItPassesAndThenEarnsAllPoints() {
        Assignment lab = course.assignPractice(LAB, Mode.GUIDED);
        assertThat(lab.isReleased()).isTrue();

        Attempt first = school.start(lab, school.zoe);
        course.solve(first, line -> !line.contains("SHOP01"));
        room.bench.handIn(first.id());
        assertThat(school.workbench.enter(first.id()).disclosure().showsAnswers())
                .isTrue();
        assertThat(school.grade(lab).standing().earned()).isPositive();
        assertThat(course.points(lab)).isZero();
        assertThat(cell(lab)).isEqualTo(GradeCell.of(GradeCell.Status.IN_PROGRESS));
        assertThat(room.get(ReleasedGrades.class).findByClass(room.theClass().id()))
                .allMatch(sent -> sent.cell().points().isEmpty() && !sent.cell().isMissing());

        Attempt second = school.start(lab, school.zoe);
        course.solve(second, _ -> true);
        room.bench.handIn(second.id());
        assertThat(school.grade(lab).standing().earned()).isBetween(60, 99);
        assertThat(course.points(lab)).isEqualByComparingTo("100");
    }

    @Test
    void practiceThatHasNotPassedCountsAsZeroOnlyAfterItsDueDate() {
        Assignment lab = course.assignPractice(LAB, Mode.GUIDED);
        room.bench.handIn(school.start(lab, school.zoe).id());
        school.pass(4_999);
        assertThat(cell(lab).countedPoints()).isEmpty();

        school.pass(2);
        assertThat(cell(lab).status()).isEqualTo(GradeCell.Status.NOT_DONE);
        assertThat(cell(lab).countedPoints()).contains(BigDecimal.ZERO);
    }

    private GradeCell cell(Assignment assignment) {
        room.atTheDesk();
        return room.gradebook.learnerGrades(assignment.id()).getFirst().cell();
    }

    /// The first task has blanks for the VM and the node.
    @ParameterizedTest
    @CsvSource({"none, 1, 0", "mistyped, 0, 1", "undone, 0, 1", "shown, 0, 1"})
    void resultsCountsTheFirstTryAtBlanksAndLeavesOutRunButtons(String mistake, int correct, int wrong) {
        Assignment lab = course.assignPractice(LAB, Mode.GUIDED);
        Attempt attempt = school.start(lab, school.zoe);
        Lab filled = course.playOf(attempt.id())
                .lab()
                .filled(course.playOf(attempt.id()).variant());
        Step step = filled.steps().getFirst();
        TextBlock.Run command = step.commands().getFirst();
        switch (mistake) {
            case "mistyped" -> school.enter(attempt, command.line().replace("APP01", "APP1"));
            case "undone" -> {
                school.enter(attempt, command.line().replace("HV03", "HV02"));
                var undone = school.workbench.undo(attempt.id(), Optional.empty());
                room.bench.commit();
                attempt = school.workbench.enter(undone.join());
            }
            case "shown" ->
                room.bench.hint(
                        attempt.id(),
                        HintBought.COMMAND + step.id(),
                        command.blanks().orElseThrow().id());
            default -> {}
        }
        school.enter(attempt, command.line());
        room.bench.play(attempt.id(), List.of("Get-Date"));
        course.solve(attempt, line -> !line.contains("APP01"));
        room.bench.handIn(attempt.id());

        room.atTheDesk();
        Map<String, OutcomeCounts> counts = room.get(ClassResults.class).ofAssignment(lab.id()).tasks().stream()
                .collect(Collectors.toMap(TaskResult::check, TaskResult::counts));
        assertThat(counts.get(step.tasks().getFirst().checks().getFirst()))
                .isEqualTo(new OutcomeCounts(correct, wrong, 0, 0, 0));
        assertThat(counts)
                .containsEntry("shop-moved", new OutcomeCounts(1, 0, 0, 0, 0))
                .doesNotContainKey("mode-on");
    }

    @Test
    void resultsCountsARunButtonTaskThatTheLearnerSkipped() {
        Assignment lab = course.assignPractice(LAB, Mode.GUIDED);
        Attempt attempt = school.start(lab, school.zoe);
        course.solve(attempt, line -> line.contains("APP01"));
        var _ = attempt.skip("to-older-tried");
        room.bench.commit();
        room.bench.handIn(attempt.id());

        room.atTheDesk();
        assertThat(room.get(ClassResults.class).ofAssignment(lab.id()).tasks())
                .filteredOn(task -> task.check().equals("to-older-tried"))
                .extracting(TaskResult::counts)
                .containsExactly(new OutcomeCounts(0, 1, 0, 0, 0));
    }
}
