package io.faultline.ui.authoring;

import io.faultline.authoring.AuthoringException;
import io.faultline.authoring.LabDrafts;
import io.faultline.authoring.LabOutline;
import io.faultline.authoring.LabOutline.StepEntry;
import io.faultline.authoring.QuestionPlacement;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FormError;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormModal;
import io.faultline.ui.form.FormValues;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/// The lab editor's form that adds a question to a step.
final class AddQuestionDialog {

    private AddQuestionDialog() {}

    /// Opens the dialog.
    ///
    /// @throws AuthoringException if the draft's steps or checks cannot be read
    static void open(LabDrafts drafts, String lab, Consumer<StepEntry> added) {
        LabOutline outline = drafts.outline(lab);
        List<StepEntry> steps = outline.steps();
        var step = FormFields.dropDown(
                        "step", "Step", FieldOption.all(steps, one -> (steps.indexOf(one) + 1) + ". " + one.title()))
                .withDefault(steps.getLast())
                .visibleWhen(_ -> steps.size() > 1)
                .halfWidth();
        var keepTotal = FormFields.checkBox("keep-total", "Keep the lab's total of " + outline.points() + " points")
                .help("The points of the other checks are reduced, except for written answers.")
                .withDefault(outline.points() >= ExerciseForm.TOTAL_POINTS && outline.reduciblePoints() > 0);
        var removeExam = FormFields.checkBox("remove-exam", "Stop offering this lab as an exam")
                .help("Every learner has the same correct answer. In an exam, such questions can have at most half "
                        + "of the points for multiple choice and numbers.")
                .defaultFrom(values -> !outline.hasVariants() && QuestionForm.hasFixedAnswer(values))
                .visibleWhen(values -> outline.offersExam() && QuestionForm.hasFixedAnswer(values));
        Function<FormValues, List<FormError>> submit = values -> {
            var placement = new QuestionPlacement(values.get(step).id(), values.get(keepTotal), values.get(removeExam));
            try {
                drafts.addQuestion(lab, QuestionForm.read(values), placement);
            } catch (AuthoringException refused) {
                return List.of(FormError.general(refused.reason()));
            }
            added.accept(values.get(step));
            return List.of();
        };
        new FormModal(
                        "Add a question",
                        "Add question",
                        QuestionForm.create(step, keepTotal, removeExam).defaults(),
                        submit)
                .open();
    }
}
