package io.faultline.ui.course.privacy;

import com.vaadin.flow.component.html.Div;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.CourseClass;
import io.faultline.privacy.ClassDeletion;
import io.faultline.privacy.DeletionResult;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.UndoNotice;
import io.faultline.units.Plural;

/// Deletes an archived class after showing what it contains. Only for the owner of the class.
public final class DeleteClassButton extends Div {

    private final ClassDeletion deletion;
    private final AuditTrail trail;
    private final Undo undo;
    private final CourseClass courseClass;

    public DeleteClassButton(ClassDeletion deletion, AuditTrail trail, Undo undo, CourseClass courseClass) {
        this.deletion = deletion;
        this.trail = trail;
        this.undo = undo;
        this.courseClass = courseClass;
        var action = new Deed("Delete class…", this::confirm);
        action.button().addClassName("hot");
        if (!courseClass.isArchived()) {
            action.refuse("Archive the class first.");
        }
        add(action);
    }

    private void confirm() {
        var counts = deletion.counts(courseClass.id());
        String text = "This deletes " + Plural.of(counts.assignments(), "assignment", "assignments") + " and "
                + Count.learners(counts.learnerData().learners()) + " with " + DeletionTexts.work(counts.learnerData())
                + ". The learners are signed out at once. " + DeletionTexts.auditWarning(trail.verify(courseClass.id()))
                + UndoNotice.HINT;
        new Question("Delete the class “" + courseClass.name() + "”?", text, "Cancel", "Delete class", this::delete)
                .open();
    }

    private void delete() {
        DeletionResult result = deletion.delete(courseClass.id());
        if (result instanceof DeletionResult.Scheduled(long action)) {
            Desk.go("/" + Desk.TEACH);
            UndoNotice.show(undo, action, "The class “" + courseClass.name() + "” has been deleted.");
        } else if (result instanceof DeletionResult.Refused(var reason)) {
            Said.done(reason);
        }
    }
}
