package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Paragraph;
import io.faultline.workbench.view.CheckView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Says what the current task of a guided lab still lacks, once an action has changed what its checks observe.
final class TaskDiagnosis extends Paragraph {
    private static final long serialVersionUID = 1L;

    private final Map<String, String> firstObserved = new TreeMap<>();

    TaskDiagnosis() {
        addClassName("task-diagnosis");
        setVisible(false);
    }

    /// @param actions the task's required actions, while its step is open
    void observe(List<CheckView> actions) {
        actions.forEach(action -> firstObserved.putIfAbsent(action.check().id(), action.feedback()));
        setText(actions.stream()
                .filter(action -> action.isUndecided() && !action.feedback().isEmpty())
                .filter(action -> !action.feedback()
                        .equals(firstObserved.get(action.check().id())))
                .findFirst()
                .map(action -> "Not complete yet. " + action.feedback())
                .orElse(""));
    }

    void showIf(boolean current) {
        setVisible(current && !getText().isEmpty());
    }
}
