package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.MyAttempt;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.planning.report.text.RecordShortener;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.Later;
import io.faultline.workbench.Workbench;
import java.util.Optional;
import java.util.function.Supplier;

/// For learners who were given a scenario: the record becomes their answer.
final class HandIn extends Div {

    private final Workbench workbench;
    private final Supplier<String> record;

    /// @param record as Markdown
    HandIn(Assignments assignments, Workbench workbench, Supplier<String> record) {
        this.workbench = workbench;
        this.record = record;
        addClassName("take");
        assignments.mine().stream()
                .filter(given -> DecisionLab.is(given.lab()))
                .forEach(given -> given.open().ifPresent(open -> add(offer(given, open))));
        setVisible(getComponentCount() > 0);
    }

    private Div offer(MyAssignment given, MyAttempt open) {
        var said = new Paragraph();
        said.getElement().setAttribute("role", "status");
        var back = new Anchor("/bench/" + open.id(), "Back to the assignment");
        back.setVisible(false);
        var take = new NativeButton("Use this record as the answer to “" + given.title() + "”");
        take.addClassNames("btn", "primary");
        take.addClickListener(_ -> {
            var attempt = workbench.enter(open.id());
            Optional<String> markdown = RecordShortener.fit(record.get());
            Optional<String> refusal = markdown.isEmpty()
                    ? Optional.of("The record is too long for an answer. Remove some workloads from the scenario.")
                    : attempt.lab().flatMap(lab -> DecisionLab.whyTooShort(lab, markdown.get()));
            if (attempt.handedIn().isPresent()) {
                refusal = Optional.of("This attempt has been submitted, so its answer cannot be changed.");
            } else if (attempt.access().refusal().isPresent()) {
                refusal = attempt.access().refusal();
            }
            said.setText(refusal.orElse("Saving…"));
            back.setVisible(false);
            if (refusal.isEmpty()) {
                var stored = attempt.answer(DecisionLab.RECORD, markdown.orElseThrow())
                        .handle((_, failure) -> failure == null);
                Later.show(UI.getCurrent(), stored, saved -> {
                    said.setText(
                            saved
                                    ? "The record is saved as your answer. Submit the assignment when you are done."
                                    : "The record could not be stored. Try again.");
                    back.setVisible(saved);
                });
            }
        });
        return Pieces.div("offer", take, said, back);
    }
}
