package io.faultline.ui.course.grades;

import io.faultline.course.assignments.Allowance;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.typed.Typed;
import io.faultline.ui.course.Count;
import io.faultline.ui.field.FormField;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import io.faultline.ui.shell.LocalTimes;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The fields of every kind of exception: an extension, a longer time limit and a make-up.
@NullMarked
final class ExceptionForm {

    enum Kind {
        MAKE_UP,
        EXTENSION,
        TIME_LIMIT,
        REMOVE_EXTENSION,
        REVOKE_MAKE_UP
    }

    static final FieldSpec<Integer> MINUTES = FormFields.typed(
                    "minutes", "Extra time", ExceptionForm::parseMinutes, ExceptionWords::length)
            .optional()
            .halfWidth();
    static final FieldSpec<Integer> ATTEMPTS = FormFields.integer("attempts", "Attempts", 0, Allowance.MOST_ATTEMPTS)
            .optional()
            .help("Blank: class default; 0: unlimited")
            .halfWidth();
    static final FieldSpec<Integer> PERCENT = FormFields.integer(
                    "percent", "Increase the time limit by", 0, ExamSettings.MAX_EXTRA_PERCENT, "%")
            .required("Enter a percentage, such as 25.")
            .help("Enter 0 to restore the normal limit.");
    static final FieldSpec<Integer> HOURS = FormFields.integer(
                    "hours", "Make-up open for", 1, MakeUpExams.MAX_HOURS, "h")
            .withDefault(24);
    static final FieldSpec<String> REASON = FormFields.multiLine("reason", "Reason")
            .required("Enter a reason.")
            .help("Visible to each selected learner");

    private final FieldSpec<Kind> kind;
    private final FormSpec spec;

    /// Creates the form with the kinds of exception that apply to some of these learners.
    ExceptionForm(Assignment assignment, List<LearnerTableRow> learners, Instant now) {
        kind = FormFields.choice("kind", "Exception", options(assignment, learners));
        var minutes = MINUTES.helpFrom(values -> values.find(MINUTES)
                .map(extra -> ExceptionWords.until(assignment.dates(), extra, LocalTimes.ofBrowser(), now))
                .orElse("Such as 90 min, 2 h or 3 days"));
        spec = FormSpec.of(
                kind,
                onlyFor(minutes, Kind.EXTENSION),
                onlyFor(ATTEMPTS, Kind.EXTENSION),
                onlyFor(PERCENT, Kind.TIME_LIMIT),
                onlyFor(HOURS, Kind.MAKE_UP),
                onlyFor(REASON, Kind.EXTENSION, Kind.MAKE_UP));
    }

    Kind kind(FormValues values) {
        return values.get(kind);
    }

    /// Returns the initial input, which shows the current exceptions of a single learner.
    FormValues initial(Optional<LearnerTableRow> learner) {
        Optional<Allowance> allowance = learner.flatMap(LearnerTableRow::allowance);
        FormValues values = with(spec.defaults(), REASON, allowance.map(Allowance::reason));
        values = with(values, MINUTES, allowance.map(Allowance::extraMinutes).filter(extra -> extra > 0));
        values = with(values, ATTEMPTS, allowance.flatMap(Allowance::attempts));
        return with(values, PERCENT, learner.map(LearnerTableRow::extraPercent).filter(extra -> extra > 0));
    }

    private static <T> FormValues with(FormValues values, FieldSpec<T> field, Optional<T> value) {
        return value.map(present -> values.with(field, present)).orElse(values);
    }

    private FieldSpec<?> onlyFor(FieldSpec<?> field, Kind... kinds) {
        return field.visibleWhen(values -> List.of(kinds).contains(kind(values)));
    }

    private static List<FieldOption<Kind>> options(Assignment assignment, List<LearnerTableRow> learners) {
        List<FieldOption<Kind>> options = new ArrayList<>();
        boolean exam = learners.stream().anyMatch(row -> row.exam().isPresent());
        if (exam && assignment.isReleased()) {
            options.add(FieldOption.of(
                    Kind.MAKE_UP,
                    "Make-up",
                    (assignment.isFinalExam() ? "One more sitting of all parts" : "One more attempt") + ", worth "
                            + credit(assignment, 1) + " as a first attempt and "
                            + credit(assignment, 2)
                            + " as a second. Learners may already have seen the correct answers."));
        }
        options.add(FieldOption.of(
                Kind.EXTENSION,
                "Extension",
                "Later due and closing dates, or another number of attempts. Replaces an earlier extension."
                        + (exam && assignment.isReleased() ? " It does not reopen this exam." : "")));
        if (exam) {
            options.add(FieldOption.of(
                    Kind.TIME_LIMIT,
                    "Longer time limit",
                    "Applies to all timed exams of this class, including attempts in progress."));
        }
        if (learners.stream().anyMatch(row -> row.allowance().isPresent())) {
            options.add(FieldOption.of(
                    Kind.REMOVE_EXTENSION,
                    "Remove the extension",
                    "A submission may become late, and an open attempt is submitted if the assignment has closed."));
        }
        if (learners.stream().anyMatch(row -> row.makeUpCloses().isPresent())) {
            options.add(FieldOption.of(Kind.REVOKE_MAKE_UP, "Revoke the make-up", "Possible until it is started."));
        }
        return options;
    }

    private static String credit(Assignment assignment, int attempt) {
        return Count.points(assignment.attempts().factor(attempt).movePointRight(2)) + "%";
    }

    private static Typed<Integer> parseMinutes(String text) {
        return FormField.writing()
                .minutes(text)
                .then(minutes -> minutes.compareTo(BigDecimal.valueOf(Allowance.MOST_MINUTES)) > 0
                        ? new Typed.Unclear<>("Extra time can be at most 366 days.")
                        : new Typed.Read<>(minutes.intValueExact()));
    }
}
