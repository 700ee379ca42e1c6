package io.faultline.ui.course.exam;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Said;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Grants and revokes make-ups for the learners who are selected in the supervision table.
final class MakeUpControls extends Div {

    private static final int DEFAULT_HOURS = 24;

    private final FigureField hours = new FigureField("Make-up open for", 1, MakeUpExams.MAX_HOURS).in("h");
    private final TextField reason = new TextField("Reason, visible to the learners");
    private final MakeUpExams makeUps;
    private final Assignment exam;
    private final SupervisionPane table;

    MakeUpControls(MakeUpExams makeUps, Assignment exam, SupervisionPane table) {
        this.makeUps = makeUps;
        this.exam = exam;
        this.table = table;
        addClassName("make-up");
        hours.need("Enter a number of hours, such as 24.");
        hours.show(Optional.of(BigDecimal.valueOf(DEFAULT_HOURS)));
        var grant = new NativeButton("Grant make-up", _ -> grant());
        grant.addClassName("btn");
        var revoke = new NativeButton("Revoke make-up", _ -> revoke());
        revoke.addClassName("btn");
        var hint = new Span(
                "The grades are released, so a new attempt needs a make-up: one attempt with the time "
                        + "limit of this exam. It earns " + credit(1) + " as a first attempt and " + credit(2)
                        + " as a second; edit the assignment to change that. Learners may already have seen the correct answers.");
        hint.addClassNames("dim", "s");
        reason.addClassName("reason");
        add(hours, reason, grant, revoke, hint);
    }

    private String credit(int attempt) {
        return Count.points(exam.attempts().factor(attempt).movePointRight(2)) + "%";
    }

    private void grant() {
        List<PersonId> learners = table.selected();
        Optional<String> problem = FormField.faults(hours)
                .or(() -> makeUps.grant(
                        exam.id(), learners, hours.read().orElseThrow().intValueExact(), reason.getValue()));
        if (problem.isEmpty()) {
            reason.clear();
            Said.done("A make-up was granted to " + Count.learners(learners.size()) + ".");
        }
        table.report(problem);
    }

    private void revoke() {
        int revoked = makeUps.revoke(exam.id(), table.selected());
        if (revoked > 0) {
            Said.done("The make-up was revoked for " + Count.learners(revoked) + ".");
        }
        table.report(revoked > 0 ? Optional.empty() : Optional.of("Select a learner whose make-up has not started."));
    }
}
