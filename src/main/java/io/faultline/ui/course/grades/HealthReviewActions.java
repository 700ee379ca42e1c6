package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.H5;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.course.HealthReviews;
import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.HealthGrade.Damage;
import io.faultline.course.marks.MarkResult;
import io.faultline.ui.course.ReasonQuestion;
import io.faultline.ui.course.Said;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The buttons with which an instructor waives or restores a deduction, or clears the review flag.
///
/// @param changed runs after a decision was stored
record HealthReviewActions(HealthReviews reviews, AttemptId attempt, Runnable changed) {

    /// Returns the findings for a score sheet, with buttons if the viewer may override grades.
    HealthFindings findings(GradeInputs inputs, boolean mayOverride) {
        var findings = new HealthFindings(
                new H5("Health check"),
                inputs.health(),
                inputs.overrides(),
                damage -> mayOverride ? List.of(waiverButton(damage)) : List.of());
        if (mayOverride && inputs.needsHealthReview()) {
            findings.add(button(
                    "Mark as reviewed…",
                    () -> new ReasonQuestion(
                            "Mark this attempt as reviewed?",
                            "The points stay the same. If you found damage in the attempt, also override its total.",
                            "Cancel",
                            "Mark as reviewed",
                            reason -> report(
                                    reviews.markReviewed(attempt, reason), "The attempt was marked as reviewed."))));
        }
        return findings;
    }

    private NativeButton waiverButton(Damage damage) {
        boolean waived = damage.waiver().isPresent();
        String verb = waived ? "Restore" : "Waive";
        NativeButton button = button(
                verb + "…",
                () -> new ReasonQuestion(
                        verb + " this deduction?",
                        describe(damage),
                        "Cancel",
                        verb + " deduction",
                        reason -> waived
                                ? report(reviews.restore(attempt, damage.id(), reason), "The deduction was restored.")
                                : report(reviews.waive(attempt, damage.id(), reason), "The deduction was waived.")));
        button.setAriaLabel(verb + ": " + damage.text());
        return button;
    }

    /// Returns the text of the confirmation, with a warning if a waiver cannot raise the grade.
    static String describe(Damage damage) {
        return damage.waiver().isEmpty() && damage.points() == 0 && !damage.limitsGrade()
                ? damage.text() + " Waiving it returns no points, because its cost is already counted elsewhere."
                        + " To return those points, override the total."
                : damage.text();
    }

    private static NativeButton button(String label, Supplier<ReasonQuestion> dialog) {
        var button = new NativeButton(label, _ -> dialog.get().open());
        button.addClassNames("btn", "small");
        return button;
    }

    private Optional<String> report(MarkResult result, String confirmation) {
        if (result instanceof MarkResult.Refused(var error)) {
            return Optional.of(error);
        }
        Said.done(confirmation);
        changed.run();
        return Optional.empty();
    }
}
