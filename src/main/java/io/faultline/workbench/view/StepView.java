package io.faultline.workbench.view;

import io.faultline.grading.Sheet;
import io.faultline.grading.task.TaskList;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import java.util.ArrayList;
import java.util.List;

/// One step as a viewer may see it.
///
/// @param open whether its checks are watched, and it is not done
/// @param waitsFor the open steps that it needs, directly or through others
public record StepView(TaskList.StepState state, boolean open, boolean done, List<Step> waitsFor) {
    static final StepView UNKNOWN = new StepView(TaskList.StepState.OPEN, false, false, List.of());

    static StepView of(Step step, TaskList tasks) {
        Lab lab = tasks.lab();
        Sheet sheet = tasks.sheet();
        List<String> needed = new ArrayList<>(step.needs());
        for (int i = 0; i < needed.size(); i++) {
            lab.step(needed.get(i)).stream()
                    .flatMap(other -> other.needs().stream())
                    .filter(id -> !needed.contains(id))
                    .forEach(needed::add);
        }
        return new StepView(
                tasks.stateOf(step),
                sheet.open().contains(step.id()),
                sheet.done().contains(step.id()),
                needed.stream()
                        .filter(sheet.open()::contains)
                        .flatMap(id -> lab.step(id).stream())
                        .toList());
    }
}
