package io.faultline.ui.course.assignments;

import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.exams.ExamSettings;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormValues;
import io.faultline.units.Plural;
import io.faultline.workbench.model.Restrictions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The fields for [ExamSettings]. They warn when another assignment of the class uses the same lab.
@NullMarked
final class RestrictionFields {

    private enum Access {
        CLOSED_BOOK,
        OPEN_BOOK,
        /// A stored combination that is neither of the others.
        UNCHANGED
    }

    private final Function<FormValues, String> lab;
    private final Function<FormValues, Mode> mode;
    private final Optional<ExamSettings> stored;
    private final boolean finalExam;
    private final FieldSpec<Integer> limit;
    private final Map<AssignmentId, FieldSpec<Integer>> partLimits = new LinkedHashMap<>();
    private final FieldSpec<Access> access;
    private final FieldSpec<Boolean> withhold;

    RestrictionFields(
            Function<FormValues, String> lab,
            Function<FormValues, Mode> mode,
            Optional<ExamSettings> stored,
            Map<Assignment, ExamSettings> parts) {
        this.lab = lab;
        this.mode = mode;
        this.stored = stored;
        finalExam = !parts.isEmpty();
        parts.forEach((part, settings) -> {
            var field = FormFields.integer(
                            "limit" + part.id().value(),
                            "Time limit: " + part.partName(),
                            1,
                            ExamSettings.MAX_MINUTES,
                            "min")
                    .optional()
                    .halfWidth();
            partLimits.put(
                    part.id(), settings.limitMinutes().map(field::withDefault).orElse(field));
        });
        var minutes = FormFields.integer("limit", "Time limit", 1, ExamSettings.MAX_MINUTES, "min")
                .optional()
                .help("Per attempt, from when the learner starts. Leave blank for no limit.")
                .visibleWhen(values -> isExam(values) && parts.isEmpty());
        limit = stored.flatMap(ExamSettings::limitMinutes)
                .map(minutes::withDefault)
                .orElse(minutes);
        access = FormFields.choice("access", "Access during the exam", this::accessOptions)
                .defaultFrom(this::initialAccess)
                .visibleWhen(this::isExam);
        withhold = FormFields.checkBox("withhold", "Withhold the lab from practice until grades are released")
                .defaultFrom(values -> stored.map(ExamSettings::withholdLab).orElseGet(() -> isExam(values)))
                .helpFrom(
                        values -> (isIncident(values) || finalExam
                                        ? "Closes practice incidents and their debriefs in every topic. "
                                        : "")
                                + (finalExam
                                        ? "This starts when the final exam opens, for this class and all guests."
                                        : "From when you save, this class and all guests cannot practice the lab. "
                                                + "If the class is a copy of another, this starts when its first assignment opens."));
    }

    /// Returns the fields, given the other assignments of the class and those that withhold their lab.
    List<FieldSpec<?>> fields(List<Assignment> others, List<Assignment> withholding) {
        List<FieldSpec<?>> fields = new ArrayList<>(List.of(FormFields.heading("Restrictions"), limit));
        fields.addAll(partLimits.values());
        fields.addAll(List.of(
                access, withhold, FormFields.note("overlap", values -> describeOverlap(values, others, withholding))));
        return fields;
    }

    Map<AssignmentId, Optional<Integer>> partLimits(FormValues values) {
        Map<AssignmentId, Optional<Integer>> limits = new LinkedHashMap<>();
        partLimits.forEach((part, field) -> limits.put(part, values.find(field)));
        return limits;
    }

    ExamSettings settings(FormValues values) {
        ExamSettings base = stored.orElseGet(() -> ExamSettings.defaults(mode.apply(values)));
        var edited = new ExamSettings(
                values.find(limit),
                values.get(withhold),
                base.closeAdvisor(),
                base.closeSandbox(),
                base.closeOtherAttempts());
        return isExam(values) && values.get(access) != Access.UNCHANGED
                ? edited.withOpenBook(values.get(access) == Access.OPEN_BOOK, lab.apply(values))
                : edited;
    }

    /// Warns of the assigned practice incidents that a final exam closes before their deadline.
    String describeClosedPractice(List<Assignment> others, Instant opens) {
        long closed = others.stream()
                .filter(this::closesAtOpening)
                .filter(other ->
                        other.dates().deadline().filter(opens::isBefore).isPresent())
                .count();
        return closed > 0
                ? "Practice incidents close when the exam opens, which is before the due date of "
                        + Plural.of(closed, "assignment") + ". Those that a learner has not solved can count as 0."
                : "";
    }

    private boolean closesAtOpening(Assignment other) {
        return finalExam
                && other.isPractice()
                && IncidentSeries.ofId(other.lab().id()).isPresent();
    }

    boolean isExam(FormValues values) {
        return mode.apply(values) == Mode.EXAM;
    }

    private boolean isIncident(FormValues values) {
        return IncidentSeries.ofId(lab.apply(values)).isPresent();
    }

    private Access initialAccess(FormValues values) {
        String id = lab.apply(values);
        return stored.filter(one -> !one.equals(one.withOpenBook(false, id)))
                .map(one -> one.equals(one.withOpenBook(true, id)) ? Access.OPEN_BOOK : Access.UNCHANGED)
                .orElse(Access.CLOSED_BOOK);
    }

    private List<FieldOption<Access>> accessOptions(FormValues values) {
        List<FieldOption<Access>> options = new ArrayList<>();
        options.add(FieldOption.of(
                Access.CLOSED_BOOK,
                "Closed book",
                describe(ExamSettings.defaults(Mode.EXAM).withOpenBook(false, lab.apply(values)))
                        + (DecisionLab.is(lab.apply(values))
                                ? " The advisor stays open with its what-if pages, because learners answer this exam in it."
                                : "")));
        options.add(FieldOption.of(
                Access.OPEN_BOOK,
                "Open book",
                (isIncident(values)
                                ? "Closes only other incidents and their debriefs. "
                                : "Closes only the other attempts and results of this lab. ")
                        + GivenWords.advisorAvailable()));
        if (initialAccess(values) == Access.UNCHANGED) {
            ExamSettings current = stored.orElseThrow();
            String advisor = current.closeAdvisor() ? "" : " " + GivenWords.advisorAvailable();
            options.add(FieldOption.of(
                    Access.UNCHANGED, "Keep the current restrictions", (describe(current) + advisor).strip()));
        }
        return options;
    }

    private static String describe(ExamSettings settings) {
        return GivenWords.closedInExam(settings.closeOtherAttempts(), settings.closeSandbox(), settings.closeAdvisor())
                .map(closed -> "Closed until the learner submits: " + closed + ".")
                .orElse("");
    }

    private String describeOverlap(FormValues values, List<Assignment> others, List<Assignment> withholding) {
        String open =
                titles(values, others.stream().filter(other -> other.mode() != Mode.EXAM && !closesAtOpening(other)));
        if (values.get(withhold) && !open.isEmpty()) {
            return "This lab is also assigned as " + open
                    + ". Learners can still work on it there, with its hints and feedback"
                    + (isExam(values) ? ", except while they sit this exam." : ".")
                    + " Close or remove that assignment if this is not what you want.";
        }
        String exams = titles(values, withholding.stream().filter(other -> other.mode() == Mode.EXAM));
        return isExam(values) || exams.isEmpty()
                ? ""
                : "This lab is withheld for the exam " + exams + ". This assignment lets learners work on it with "
                        + "hints and feedback, except while they sit the exam.";
    }

    private String titles(FormValues values, Stream<Assignment> assignments) {
        return assignments
                .filter(other -> Restrictions.closeTogether(other.lab().id(), lab.apply(values)))
                .map(other -> "“" + other.title() + "”")
                .collect(Collectors.joining(", "));
    }
}
