package io.faultline.workbench.view;

import io.faultline.grading.task.TaskList;
import io.faultline.lab.Check;
import io.faultline.lab.Step;
import java.util.List;

/// What a submission would leave open or lose now. Withheld tasks are in no list.
///
/// @param actions those of the open steps that have earned nothing yet
/// @param undone checks that had passed, but no longer hold
/// @param steps all that are not done, except those with acceptance tests
/// @param otherSteps those of them that the actions and the questions do not account for
public record OpenWork(
        List<Check> actions,
        List<Check> questions,
        List<Check> undone,
        List<Check> failed,
        List<Check> skipped,
        List<Step> steps,
        List<Step> otherSteps) {
    static final OpenWork NONE =
            new OpenWork(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    static OpenWork of(TaskList tasks) {
        List<Check> actions = tasks.openActions();
        List<Step> steps = tasks.openSteps();
        return new OpenWork(
                actions,
                tasks.unansweredQuestions(),
                tasks.undone(),
                tasks.failed(),
                tasks.skippedActions(),
                steps,
                steps.stream()
                        .filter(step -> actions.stream()
                                .noneMatch(action -> action.step().equals(step.id())))
                        .filter(step -> !tasks.hasFinishedActions(step))
                        .toList());
    }
}
