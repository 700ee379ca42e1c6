package io.faultline.ui.course.exam;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.exams.ExamSettings;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FigureField;
import io.faultline.ui.field.FormField;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The fields for [ExamSettings]. They warn when another assignment of the class uses the same lab.
public final class ExamFields extends Div {

    private final FigureField limit = new FigureField("Time limit", 1, ExamSettings.MAX_MINUTES).in("min");
    private final Checkbox withhold = new Checkbox("Withhold the lab from practice until grades are released");
    private final Checkbox otherAttempts = new Checkbox(
            "Close the learner's other attempts and results during the exam",
            ExamSettings.defaults(Mode.EXAM).closeOtherAttempts());
    private final Checkbox advisor = new Checkbox("Close the advisor and workshops during the exam");
    private final Checkbox sandbox = new Checkbox("Close the sandbox during the exam");
    private final Told overlap = new Told();
    private final Div outsideAccess;
    private final List<Assignment> others;
    private final List<Assignment> withholding;
    private String lab = "";
    private boolean exam;
    private boolean withholdEdited;

    /// Creates the fields for one assignment of a class.
    ///
    /// @param others the other assignments of the class
    /// @param withholding the assignments of the class that withhold their lab
    /// @param outsideAccess from [OutsideAccess]; shown only for an exam
    public ExamFields(List<Assignment> others, List<Assignment> withholding, Div outsideAccess) {
        this.outsideAccess = outsideAccess;
        this.others = others;
        this.withholding = withholding;
        addClassName("exam-fields");
        limit.setHelperText("Per attempt, from when the learner starts. Leave blank for no limit.");
        withhold.setHelperText(
                "Applies to this class and to all guests: at once, or in a copied class when its term starts");
        otherAttempts.setHelperText("Those of this lab are always closed");
        withhold.addValueChangeListener(change -> {
            withholdEdited |= change.isFromClient();
            warn();
        });
        add(limit, withhold, otherAttempts, advisor, sandbox, overlap, outsideAccess);
    }

    /// Shows the fields that apply to a lab and mode, and proposes whether to withhold the lab.
    public void suit(String labId, Mode mode) {
        lab = labId;
        exam = mode == Mode.EXAM;
        limit.setVisible(exam);
        otherAttempts.setVisible(exam);
        outsideAccess.setVisible(exam);
        advisor.setVisible(exam);
        sandbox.setVisible(exam);
        boolean scenario = DecisionLab.is(labId);
        advisor.setEnabled(!scenario);
        advisor.setHelperText(scenario ? "Learners need the advisor to answer a scenario" : null);
        if (!withholdEdited) {
            withhold.setValue(ExamSettings.defaults(mode).withholdLab());
        }
        warn();
    }

    void set(ExamSettings settings) {
        limit.show(settings.limitMinutes().map(BigDecimal::valueOf));
        withhold.setValue(settings.withholdLab());
        otherAttempts.setValue(settings.closeOtherAttempts());
        advisor.setValue(settings.closeAdvisor());
        sandbox.setValue(settings.closeSandbox());
    }

    void setReadOnly() {
        limit.setReadOnly(true);
        List.of(withhold, otherAttempts, advisor, sandbox).forEach(box -> box.setReadOnly(true));
    }

    public List<FormField> fields() {
        return exam ? List.of(limit) : List.of();
    }

    public ExamSettings settings() {
        return new ExamSettings(
                limit.read().filter(_ -> exam).map(BigDecimal::intValueExact),
                withhold.getValue(),
                exam && advisor.isEnabled() && advisor.getValue(),
                exam && sandbox.getValue(),
                exam && otherAttempts.getValue());
    }

    private void warn() {
        String open = titles(others.stream().filter(other -> other.mode() != Mode.EXAM));
        String exams =
                titles(others.stream().filter(other -> other.mode() == Mode.EXAM && withholding.contains(other)));
        if (withhold.getValue() && !open.isEmpty()) {
            overlap.note(
                    "This lab is also assigned as " + open + ".",
                    "Learners can still work on it there, with its hints and feedback"
                            + (exam ? ", except while they sit this exam." : ".")
                            + " Close or remove that assignment if this is not what you want.");
        } else if (!exam && !exams.isEmpty()) {
            overlap.note(
                    "This lab is withheld for the exam " + exams + ".",
                    "This assignment lets learners work on it with hints and feedback, except while they sit the exam.");
        } else {
            overlap.hush();
        }
    }

    private String titles(Stream<Assignment> assignments) {
        return assignments
                .filter(other -> other.lab().id().equals(lab))
                .map(other -> "“" + other.title() + "”")
                .collect(Collectors.joining(", "));
    }
}
