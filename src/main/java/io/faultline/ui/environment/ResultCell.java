package io.faultline.ui.environment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.FailureSummary;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.ui.advisor.element.Pieces;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// What one failure does to one subject, as a button that opens the details.
final class ResultCell extends NativeTableCell {

    private final AnalysisSubject subject;
    private final BiConsumer<FailureResult, NativeButton> select;

    /// The failure or text on display. An unchanged cell is not rebuilt, so it keeps the keyboard focus.
    private Object shown = "";

    ResultCell(AnalysisSubject subject, BiConsumer<FailureResult, NativeButton> select) {
        this.subject = subject;
        this.select = select;
    }

    /// @param named whether to name the failed component, because the row does not
    void show(FailureResult result, boolean named) {
        if (shown.equals(result.failure())) {
            return;
        }
        ResultTone tone = ResultTone.of(result);
        boolean uncovered = !result.interrupted().isEmpty()
                && result.interrupted().stream().allMatch(vm -> vm.simulated() && vm.target() == VmOutcome.Target.NONE);
        // A design's card has the worst case of each requirement, with which the times of one run would compete.
        List<String> phrases =
                FailureSummary.phrases(result, uncovered || subject.assessed().isCurrent());
        Span lines = Pieces.span("result-lines", "");
        lines.add(Pieces.span("subject-title", phrases.getFirst()));
        phrases.stream().skip(1).forEach(phrase -> lines.add(new Span(phrase)));
        FailureSummary.targets(result)
                .or(() -> Optional.of("not covered by a requirement").filter(_ -> uncovered))
                .ifPresent(targets ->
                        lines.add(new Span(Character.toUpperCase(targets.charAt(0)) + targets.substring(1))));
        if (named) {
            lines.add(Pieces.span("subject-caption", result.failure().component()));
        }
        var button = new NativeButton();
        button.addClassName("signed");
        button.add(tone.sign(), lines);
        button.addClickListener(_ -> select.accept(result, button));
        replace(result.failure(), tone.className(), button);
    }

    void showText(String text) {
        if (!shown.equals(text)) {
            replace(text, "no-result", Pieces.span("signed", text));
        }
    }

    private void replace(Object content, String className, Component display) {
        shown = content;
        setClassName(className);
        removeAll();
        add(Pieces.span("column-label", subject.name() + " (" + subject.caption() + ")"), display);
    }
}
