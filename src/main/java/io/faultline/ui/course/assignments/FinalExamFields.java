package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Div;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.Dates;
import io.faultline.lab.Lab;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.MomentField;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// The part of the course form that adds the final exam. Its dates follow those of the course until they are edited.
@NullMarked
final class FinalExamFields extends Div {

    private static final int DAYS_OPEN = 7;

    private final List<Lab> parts;
    private final LocalTimes times;
    private final FieldSpec<Boolean> included;
    private final FieldSpec<Integer> share;
    private final MomentField opens = new MomentField("Exam opens", LocalTime.MIDNIGHT);
    private final MomentField closes = new MomentField("Exam closes", LocalTime.of(23, 59));
    private boolean following;
    private boolean edited;

    /// Creates the fields.
    ///
    /// @param parts none if no final exam can be added
    /// @param usual whether it is added unless the instructor says otherwise
    FinalExamFields(List<Lab> parts, LocalTimes times, BooleanSupplier usual) {
        this.parts = parts;
        this.times = times;
        included = FormFields.checkBox("final", "Add the final exam")
                .defaultFrom(_ -> usual.getAsBoolean())
                .help(
                        "A build for a customer, and " + Plural.of(Math.max(0, parts.size() - 1), "incident")
                                + ". Each part is closed book and has its own timer. Practice incidents close when the exam opens.");
        share = FormFields.integer("share", "Share of the grade", 1, 99, "%")
                .withDefault(70)
                .required("Enter the share of the final exam, such as 70.")
                .visibleWhen(this::isIncluded)
                .halfWidth();
        opens.need("Enter when the final exam opens.");
        closes.need("Enter when the final exam closes.");
        var pickers = new Div(opens, closes);
        pickers.addClassName("pickers");
        addClassName("date-fields");
        add(pickers);
    }

    List<FieldSpec<?>> fields() {
        return parts.isEmpty() ? List.of() : List.of(FormFields.heading("Final exam"), included, share);
    }

    /// Puts the dates below the fields, and calls the listener when one is edited.
    void addTo(FormPanel panel, Runnable listener) {
        if (!parts.isEmpty()) {
            panel.addAfter(share, this);
        }
        List.of(opens, closes)
                .forEach(field -> field.addValueChangeListener(_ -> {
                    if (!following) {
                        edited = true;
                        listener.run();
                    }
                }));
    }

    /// Opens the exam at the given time, unless its dates were edited.
    void follow(FormValues values, Instant lastDue) {
        setVisible(isIncluded(values));
        if (!edited) {
            following = true;
            opens.setValue(times.local(lastDue));
            closes.setValue(times.local(lastDue).plusDays(DAYS_OPEN));
            following = false;
        }
    }

    int count(FormValues values) {
        return isIncluded(values) ? 1 : 0;
    }

    private boolean isIncluded(FormValues values) {
        return !parts.isEmpty() && values.get(included);
    }

    /// Returns why the exam cannot be created, if so.
    Optional<String> validate(FormValues values, Instant now) {
        if (!isIncluded(values)) {
            return Optional.empty();
        }
        return FormField.faults(List.of(opens, closes))
                .or(() -> dates().filter(dates -> dates.fault().isPresent() || dates.isClosed(now))
                        .map(_ -> "The final exam must close after it opens, and in the future."));
    }

    private Optional<Dates> dates() {
        return Optional.ofNullable(opens.getValue())
                .flatMap(from -> Optional.ofNullable(closes.getValue())
                        .map(to -> Dates.of(times.instant(from), times.instant(to), times.instant(to))));
    }

    /// Returns the weight that gives the exam its share beside the other weights of the class; 0 without an exam.
    BigDecimal weight(FormValues values, BigDecimal otherWeights) {
        if (!isIncluded(values) || values.find(share).isEmpty()) {
            return BigDecimal.ZERO;
        }
        return (otherWeights.signum() == 0 ? BigDecimal.ONE : otherWeights)
                .multiply(BigDecimal.valueOf(values.get(share)))
                .divide(BigDecimal.valueOf(100L - values.get(share)), MathContext.DECIMAL64);
    }

    List<AssignmentPlan> plans(FormValues values, BigDecimal otherWeights) {
        if (!isIncluded(values) || dates().isEmpty()) {
            return List.of();
        }
        return List.of(AssignmentPlan.ofFinalExam(
                dates().orElseThrow(), weight(values, otherWeights).setScale(3, RoundingMode.HALF_UP)));
    }
}
