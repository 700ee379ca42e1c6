package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FormField;
import java.util.List;
import java.util.stream.Stream;

/// The title of an assignment, how often one may try, and what late work loses; and the way to change them.
final class TermsPane extends Section {

    private static final String UNCHANGED = "Nothing was changed.";

    private final Assignments assignments;
    private final Assignment given;
    private final boolean editable;
    private final Div content = new Div();

    TermsPane(Assignments assignments, Assignment given, boolean editable) {
        this.assignments = assignments;
        this.given = given;
        this.editable = editable;
        addClassName("terms-pane");
        add(content);
        show();
    }

    private void show() {
        content.removeAll();
        var words = new Span(GivenWords.attempts(given.attempts()) + " · " + GivenWords.late(given.late()));
        words.addClassName("s");
        var change = new NativeButton("Edit settings…", _ -> edit());
        change.addClassNames("btn", "small");
        change.setVisible(editable);
        var head = new Div(new H4("Settings"), words, change);
        head.addClassName("group-head");
        content.add(head);
    }

    private void edit() {
        content.removeAll();
        var title = new TextField("Title");
        title.setValue(given.title());
        title.setMaxLength(Assignments.LONGEST_TITLE);
        var attempts = new AttemptFields();
        attempts.set(given.attempts());
        var late = new LateFields(_ -> {});
        late.set(given.late());
        var told = new Told();
        var keep = new NativeButton("Save settings", _ -> keep(title, attempts, late, told));
        keep.addClassNames("btn", "primary");
        var leave = new NativeButton("Cancel", _ -> show());
        leave.addClassName("btn");
        var hint = new Span("Grades are recalculated for all learners, including those who have already submitted.");
        hint.addClassNames("dim", "s");
        var acts = new Div(keep, leave, hint);
        acts.addClassName("act");
        var fields = new Div(title, attempts, late);
        fields.addClassName("form-fields");
        content.add(new H4("Settings"), fields, told, acts);
    }

    private void keep(TextField title, AttemptFields attempts, LateFields late, Told told) {
        FormField.faults(Stream.of(attempts.fields(), late.fields())
                        .flatMap(List::stream)
                        .toList())
                .ifPresentOrElse(
                        why -> told.refuse(UNCHANGED, why),
                        () -> attempts.rule()
                                .ifPresent(
                                        rule -> keep(new AssignmentTerms(title.getValue(), rule, late.rule()), told)));
    }

    private void keep(AssignmentTerms terms, Told told) {
        switch (assignments.change(given.id(), terms)) {
            case AssignmentResult.Done _ -> {
                Said.done("The settings were saved.");
                Desk.again();
            }
            case AssignmentResult.Refused(var why) -> told.refuse(UNCHANGED, why);
        }
    }
}
