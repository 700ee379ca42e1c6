package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.course.Gradebook;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.Turnout;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.form.FormSpec;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Asks which grades of a class to release, says what that does, and releases them all or none.
public final class ReleaseDialog {

    private final Gradebook gradebook;
    private final Exams exams;
    private final List<Assignment> unreleased;
    private final List<Assignment> initial;
    private final Map<AssignmentId, ReleaseEffects> effects = new HashMap<>();
    private final FieldSpec<List<AssignmentId>> choice;
    private final FormPanel panel;
    private final Paragraph summary = new Paragraph();

    /// Creates the dialog.
    ///
    /// @param assignments all assignments of the class; at least one is not released
    /// @param preselected says which are selected at first; they lead the list, so that they are in view
    public ReleaseDialog(
            Gradebook gradebook,
            Exams exams,
            List<Assignment> assignments,
            Map<AssignmentId, Turnout> turnouts,
            Predicate<Assignment> preselected) {
        this.gradebook = gradebook;
        this.exams = exams;
        unreleased = assignments.stream()
                .filter(one -> !one.isReleased())
                .sorted(Comparator.comparing(one -> !preselected.test(one)))
                .toList();
        initial = unreleased.stream().filter(preselected).toList();
        choice = FormFields.multiChoice(
                        "assignments",
                        "Assignments",
                        unreleased.stream().map(one -> option(one, turnouts)).toList())
                .required("Select at least one assignment.");
        panel = new FormPanel(FormSpec.of(choice));
        summary.getElement().setAttribute("aria-live", "polite");
    }

    private static FieldOption<AssignmentId> option(Assignment assignment, Map<AssignmentId, Turnout> turnouts) {
        String submitted = Optional.ofNullable(turnouts.get(assignment.id()))
                .map(turnout -> turnout.handedIn() + " of " + turnout.of() + " submitted")
                .orElse("");
        var option = FieldOption.of(assignment.id(), assignment.title(), submitted);
        return assignment.mode() == Mode.EXAM ? option.tagged("exam") : option;
    }

    /// Opens it with the list of assignments shown only on request.
    public void openCollapsed() {
        open(unreleased.size() > 1 ? new Div(new NativeDetails("Release other assignments too", list())) : new Div());
    }

    void openWithList() {
        open(new Div(list()));
    }

    private Div list() {
        var all = new NativeButton("Select all", _ -> select(unreleased));
        all.addClassNames("btn", "small");
        all.setVisible(unreleased.size() > 1);
        return new Div(panel, all);
    }

    /// Everything that changes with the selection is below the list, so that its rows stay in place.
    private void open(Div content) {
        content.add(summary);
        content.addClassName("release-choice");
        var question = new Question("Release grades", content, "Cancel", "", this::release).acceptIf(panel::validate);
        question.addClassName("release-dialog");
        question.setWidth("520px");
        panel.onChange(_ -> {
            List<Assignment> selected = selected();
            question.setConfirmText(
                    "Release grades" + (selected.isEmpty() ? "" : " for " + Plural.of(selected.size(), "assignment")));
            summary.setText(describe(selected));
        });
        select(initial);
        question.open();
    }

    private void select(List<Assignment> assignments) {
        panel.setValues(panel.values()
                .with(choice, assignments.stream().map(Assignment::id).toList()));
    }

    private List<Assignment> selected() {
        List<AssignmentId> ids = panel.values().find(choice).orElse(List.of());
        return unreleased.stream().filter(one -> ids.contains(one.id())).toList();
    }

    private String describe(List<Assignment> selected) {
        return switch (selected.size()) {
            case 0 -> "";
            case 1 ->
                "“" + selected.getFirst().title() + "”: "
                        + effectsOf(selected.getFirst()).describe();
            default -> {
                var text = new StringBuilder(ReleaseEffects.OF_SEVERAL);
                // Releasing ends an exam, so its warning must not scroll out of view.
                for (Assignment one : selected.stream()
                        .sorted(Comparator.comparing(each -> each.mode() != Mode.EXAM))
                        .toList()) {
                    String warnings = effectsOf(one).warnings();
                    if (!warnings.isEmpty()) {
                        text.append("\n“").append(one.title()).append("”:").append(warnings);
                    }
                }
                yield text.toString();
            }
        };
    }

    /// Calculates the grades of an assignment only once it is selected.
    private ReleaseEffects effectsOf(Assignment assignment) {
        return effects.computeIfAbsent(
                assignment.id(),
                id -> ReleaseEffects.of(
                        gradebook.learnerGrades(id),
                        assignment.mode() == Mode.EXAM ? Optional.of(exams.status(id)) : Optional.empty()));
    }

    private void release() {
        List<Assignment> selected = selected();
        Optional<String> refusal = gradebook.releaseAll(
                selected.getFirst().classId(),
                selected.stream().map(Assignment::id).toList());
        Said.done(refusal.orElse(
                selected.size() == 1
                        ? "The grades were released."
                        : "The grades of " + Plural.of(selected.size(), "assignment") + " were released."));
        Desk.again();
    }
}
