package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentTerms;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.exams.ExamSettings;
import io.faultline.ui.field.FormField;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.shell.LocalTimes;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The settings form of a new or an existing assignment.
final class AssignmentForm extends Div {

    /// What the form needs to know about the class.
    ///
    /// @param others its other assignments
    /// @param withholding its assignments that withhold their lab
    /// @param outsideAccess from [OutsideAccess]; shown only for an exam
    record ClassContext(
            List<Assignment> others, List<Assignment> withholding, Div outsideAccess, LocalTimes times, Instant now) {

        BigDecimal totalWeight() {
            return others.stream().map(Assignment::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
        }
    }

    private static final FieldSpec<String> DATES = FormFields.heading("Dates and late work");
    private static final FieldSpec<String> TITLE = FormFields.text("title", "Title")
            .validate(
                    text -> text.length() <= Assignments.LONGEST_TITLE,
                    "Enter at most " + Assignments.LONGEST_TITLE + " characters.");

    private final ScoringFields scoring;
    private final RestrictionFields restrictions;
    private final DateFields dates;
    private final FormPanel panel;
    private final boolean isNew;

    /// Creates the form of a new assignment, in which choosing a lab is enough.
    AssignmentForm(ClassContext context, LabChoiceFields choice) {
        this(
                context,
                choice.fieldsWith(TITLE),
                new ScoringFields(
                        Optional.empty(),
                        values -> AttemptRule.usual(choice.lab(values), choice.mode(values)),
                        () -> true),
                new RestrictionFields(values -> choice.lab(values).id(), choice::mode, Optional.empty(), Map.of()),
                Optional.empty());
    }

    /// Creates the form of an existing assignment, whose lab and mode are fixed.
    ///
    /// @param parts those of a final exam, in their order
    AssignmentForm(ClassContext context, Assignment stored, ExamSettings exam, Map<Assignment, ExamSettings> parts) {
        this(
                context,
                List.of(TITLE.withDefault(stored.title())),
                new ScoringFields(Optional.of(stored), _ -> stored.attempts(), () -> !stored.isPractice()),
                new RestrictionFields(_ -> stored.lab().id(), _ -> stored.mode(), Optional.of(exam), parts),
                Optional.of(stored.dates()));
    }

    private AssignmentForm(
            ClassContext context,
            List<FieldSpec<?>> leading,
            ScoringFields scoring,
            RestrictionFields restrictions,
            Optional<Dates> storedDates) {
        isNew = storedDates.isEmpty();
        dates = new DateFields(context.times(), context.now());
        dates.set(storedDates.orElseGet(() -> DateFields.usual(context.times(), context.now())));
        this.scoring = scoring;
        this.restrictions = restrictions;
        List<FieldSpec<?>> fields = new ArrayList<>(leading);
        fields.add(DATES);
        if (isNew) {
            dates.keepTimeForLateWork();
            fields.add(FormFields.note(
                    "notice",
                    values ->
                            describeClosed(values).orElseGet(() -> dates.past().warning("due date"))));
        }
        fields.add(FormFields.note(
                "closedPractice",
                _ -> dates.dates()
                        .map(entered -> restrictions.describeClosedPractice(context.others(), entered.opensAt()))
                        .orElse("")));
        fields.addAll(scoring.fields(_ -> context.totalWeight(), () -> 1));
        fields.addAll(restrictions.fields(context.others(), context.withholding()));
        panel = new FormPanel(FormSpec.of(fields));

        panel.addAfter(DATES, dates);
        Consumer<FormValues> update = values -> {
            dates.late(scoring.lateRule(values));
            context.outsideAccess().setVisible(restrictions.isExam(values));
        };
        panel.onChange(update);
        update.accept(panel.values());
        // The notice depends on input outside the panel.
        dates.onChange(() -> panel.setValues(panel.values()));
        addClassName("assignment-form");
        add(panel, context.outsideAccess());
    }

    /// Calls the listener after each change of a date or a setting.
    void onChange(Runnable listener) {
        panel.onChange(_ -> listener.run());
    }

    FormValues values() {
        return panel.values();
    }

    void makeReadOnly() {
        panel.setEnabled(false);
    }

    /// Marks the fields that cannot be saved, and returns a line for each.
    Optional<String> validate() {
        return validate(dates, panel).or(() -> describeClosed(values()));
    }

    /// An existing assignment can be closed on purpose.
    private Optional<String> describeClosed(FormValues values) {
        return isNew ? dates.past().refusal(scoring.lateRule(values)) : Optional.empty();
    }

    static Optional<String> validate(DateFields dates, FormPanel panel) {
        List<String> lines = new ArrayList<>();
        FormField.faults(dates.fields())
                .or(() -> dates.dates().flatMap(Dates::fault))
                .ifPresent(lines::add);
        if (!panel.validate()) {
            panel.values()
                    .errors()
                    .forEach(error ->
                            lines.add(panel.values().form().field(error.key()).label() + ": " + error.message()));
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines));
    }

    /// Returns the input, which must be valid.
    AssignmentSettings settings() {
        FormValues values = values();
        return new AssignmentSettings(
                new AssignmentTerms(values.get(TITLE), scoring.attemptRule(values), scoring.lateRule(values)),
                scoring.weight(values),
                dates.dates().orElseThrow(),
                restrictions.settings(values),
                restrictions.partLimits(values));
    }
}
