package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.Verdict;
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

    /// @param actions the verdicts of the task's required actions, while its step is open
    void observe(List<Verdict> actions) {
        actions.forEach(verdict -> firstObserved.putIfAbsent(verdict.checkId(), verdict.seen()));
        setText(actions.stream()
                .filter(verdict ->
                        verdict.state() == Verdict.State.OPEN && !verdict.seen().isEmpty())
                .filter(verdict -> !verdict.seen().equals(firstObserved.get(verdict.checkId())))
                .findFirst()
                .map(verdict -> "Not complete yet. " + verdict.seen())
                .orElse(""));
    }

    void showIf(boolean current) {
        setVisible(current && !getText().isEmpty());
    }
}
