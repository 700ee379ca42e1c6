package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentKind;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AttemptRule;
import io.faultline.course.assignments.Dates;
import io.faultline.course.assignments.SeedKind;
import io.faultline.lab.Mode;
import io.faultline.ui.course.assignments.AssignmentForm.ClassContext;
import io.faultline.ui.course.assignments.CourseOutline.Item;
import io.faultline.ui.form.FieldOption;
import io.faultline.ui.form.FieldSpec;
import io.faultline.ui.form.FormFields;
import io.faultline.ui.form.FormPanel;
import io.faultline.ui.form.FormSpec;
import io.faultline.ui.form.FormValues;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The form that assigns the core course or a selection of labs and incidents. The units of the course become
/// practice, and the final exam is its only exam: any other would close the rest of the course for practice.
@StyleSheet("assign-course.css")
final class CourseForm extends Div {

    private static final FieldSpec<String> DATES = FormFields.heading("Dates of the first assignment");
    private static final FieldSpec<Integer> INTERVAL = FormFields.integer("interval", "Interval", 0, 365, "days")
            .withDefault(7)
            .required("Enter the number of days between due dates, such as 7.")
            .help("Between due dates. Enter 0 for the same date.")
            .halfWidth();
    private static final FieldSpec<Boolean> STAGGERED = FormFields.checkBox(
                    "staggered", "Also open the assignments at this interval")
            .help("Otherwise all open together, and learners can work ahead.")
            .visibleWhen(values -> values.find(INTERVAL).orElse(1) > 0)
            .halfWidth();
    private static final FieldSpec<Mode> MODE = FormFields.choice(
                    "mode",
                    "Mode",
                    List.of(
                            mode(Mode.GUIDED, "Commands in the instructions run with a click."),
                            mode(Mode.ASSISTED, "Commands are copied to the console, not run."),
                            mode(Mode.CHALLENGE, "The commands that solve the tasks are hidden.")))
            .help(
                    "A lab or incident without this mode gets the nearest one. The units of the course are practice: done or not done, with any number of attempts.");

    private final ZoneId zone;
    private final CourseSelection selection;
    private final ScoringFields scoring;
    private final DateFields dates;
    private final FinalExamFields finalExam;
    private final ClassContext context;
    private final FormPanel panel;

    CourseForm(ClassContext context, CourseOutline outline) {
        zone = context.times().zone();
        selection = new CourseSelection(
                outline, context.others().stream().map(one -> one.lab().id()).collect(Collectors.toSet()));
        this.context = context;
        scoring = new ScoringFields(
                Optional.empty(),
                _ -> AttemptRule.ANY_NUMBER,
                () -> selection.selected().stream().anyMatch(item -> item.unit().isEmpty()));
        finalExam = new FinalExamFields(
                context.others().stream().anyMatch(Assignment::isFinalExam) ? List.of() : outline.finalExam(),
                context.times(),
                () -> selection.selected().stream().anyMatch(item -> item.unit().isPresent()));
        dates = new DateFields(context.times(), context.now());
        dates.set(DateFields.usual(context.times(), context.now()));
        dates.hidePicture();
        dates.keepTimeForLateWork();

        FieldSpec<String> notice = FormFields.note(
                "notice",
                values -> dates.dates()
                        .flatMap(Dates::fault)
                        .or(() -> describeClosed(values))
                        .orElseGet(() -> (dates.past().warning("first due date") + "\n"
                                        + selection.describeOverlap(context.withholding()))
                                .strip()));
        List<FieldSpec<?>> fields = new ArrayList<>(List.of(DATES, INTERVAL, STAGGERED, notice));
        fields.addAll(finalExam.fields());
        fields.addAll(List.of(FormFields.heading("Mode and late work"), MODE));
        fields.addAll(scoring.fields(
                values -> {
                    BigDecimal own = scoring.weight(values)
                            .multiply(BigDecimal.valueOf(selection.selected().size()));
                    return context.totalWeight()
                            .add(finalExam.weight(values, context.totalWeight().add(own)));
                },
                () -> selection.selected().size()));
        panel = new FormPanel(FormSpec.of(fields));
        var schedule = new ScheduleTable(context.times(), context.now());
        panel.addAfter(DATES, dates);
        panel.addAfter(notice, schedule);

        panel.onChange(values -> {
            finalExam.follow(
                    values,
                    coursePlans().stream()
                            .flatMap(plan -> plan.dates().deadline().stream())
                            .max(Comparator.naturalOrder())
                            .orElse(context.now()));
            schedule.show(plans());
        });
        // The notice and the share of the weight depend on input outside the panel.
        Runnable refresh = () -> panel.setValues(panel.values());
        finalExam.addTo(panel, refresh);
        dates.onChange(refresh);
        selection.onChange(refresh);
        refresh.run();
        addClassNames("assignment-form", "course-form");
        add(selection, panel);
    }

    private static FieldOption<Mode> mode(Mode mode, String description) {
        return FieldOption.of(mode, mode.shown(), description);
    }

    /// Calls the listener after each change of the selection, a date or a setting.
    void onChange(Runnable listener) {
        panel.onChange(_ -> listener.run());
    }

    int count() {
        return selection.selected().size() + finalExam.count(panel.values());
    }

    /// Marks the fields that cannot be saved, and returns a line for each.
    Optional<String> validate() {
        if (count() == 0) {
            selection.setOpen(true);
            return Optional.of("Select at least one lab or incident.");
        }
        return AssignmentForm.validate(dates, panel)
                .or(() -> describeClosed(panel.values()))
                .or(() -> finalExam.validate(panel.values(), context.now()));
    }

    /// The first assignment has the earliest dates, so it is the only one to check.
    private Optional<String> describeClosed(FormValues values) {
        return dates.past().refusal(scoring.lateRule(values));
    }

    /// Returns the assignments to create, in order; none while the input is not valid.
    List<AssignmentPlan> plans() {
        return Stream.concat(coursePlans().stream(), examPlans().stream()).toList();
    }

    private List<AssignmentPlan> examPlans() {
        return panel.values().isValid()
                ? finalExam.plans(panel.values(), context.totalWeight().add(weightOf(coursePlans())))
                : List.of();
    }

    private static BigDecimal weightOf(List<AssignmentPlan> plans) {
        return plans.stream().map(AssignmentPlan::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private List<AssignmentPlan> coursePlans() {
        FormValues values = panel.values();
        Optional<Dates> first = dates.dates().filter(entered -> entered.fault().isEmpty());
        if (first.isEmpty() || !values.isValid()) {
            return List.of();
        }
        List<Item> items = selection.selected();
        List<AssignmentPlan> plans = new ArrayList<>();
        int days = 0;
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            if (i > 0 && !item.sharesDateWith(items.get(i - 1))) {
                days += values.get(INTERVAL);
            }
            Dates shifted = first.get().plusDays(days, zone);
            plans.add(new AssignmentPlan(
                    item.lab().id(),
                    item.title(),
                    item.modeFor(values.get(MODE)).orElseThrow(),
                    values.get(STAGGERED)
                            ? shifted
                            : new Dates(first.get().opensAt(), shifted.dueAt(), shifted.closesAt()),
                    item.unit().isPresent() ? AttemptRule.ANY_NUMBER : scoring.attemptRule(values),
                    scoring.lateRule(values),
                    SeedKind.PER_LEARNER,
                    scoring.weight(values),
                    item.unit().isPresent() ? AssignmentKind.PRACTICE : AssignmentKind.GRADED));
        }
        return List.copyOf(plans);
    }
}
