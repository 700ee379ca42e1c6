package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.AssignmentPlan;
import io.faultline.course.assignments.AssignmentResult;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Lab;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.source.ProblemException;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.RequiresPermission;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import io.faultline.workbench.library.Labs;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Assigns a lab, an incident or a scenario to a class; with `?course`, the core course or a selection.
@Route(value = Desk.OF_CLASS + "/assignments/new", layout = DeskLayout.class)
@PageTitle("New assignment · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@RequiresPermission(ClassPermission.MANAGE)
class NewAssignmentView extends Div implements BeforeEnterObserver {

    /// A scenario that is to be given, as [ScenarioLink] has it.
    private static final String SCENARIO = "s";
    /// The ID of the lab to select.
    private static final String LAB = "lab";

    /// Shows the form for several assignments.
    private static final String COURSE = "course";

    private static final String NOT_GIVEN = "The assignment was not created.";

    private final Desk desk;
    private final Assignments assignments;
    private final Exams exams;
    private final OutsideAccess outside;
    private final Labs labs;
    private final Preview preview;
    private final InstantSource clock;
    private final Told told = new Told();

    NewAssignmentView(
            Desk desk,
            Assignments assignments,
            Exams exams,
            OutsideAccess outside,
            Labs labs,
            Preview preview,
            InstantSource clock) {
        this.exams = exams;
        this.outside = outside;
        this.desk = desk;
        this.assignments = assignments;
        this.labs = labs;
        this.preview = preview;
        this.clock = clock;
        addClassNames("page", "new-assignment");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        told.hush();
        var one = desk.classAt(event);
        var back = new Anchor(Desk.path(one, "assignments"), "‹ Assignments");
        back.addClassName("back");
        boolean several = event.getLocation()
                .getQueryParameters()
                .getSingleParameter(COURSE)
                .isPresent();
        var head = new Div(back, new H3(several ? courseAction(labs) : "New assignment"));
        head.addClassName("page-head");
        add(head);
        var asked = event.getLocation().getQueryParameters().getSingleParameter(SCENARIO);
        if (asked.isPresent()) {
            scenario(one, asked.get());
            return;
        }
        var offered = Stream.concat(labs.offeredToClass(one.id().value()).stream(), labs.incidentSeries().stream())
                .toList();
        if (offered.isEmpty()) {
            add(new Nothing("No labs are available. A lab can be assigned after it passes validation."));
            return;
        }
        head.add(
                several
                        ? otherForm(Desk.path(one, "assignments", "new"), "Assign one lab or an exam instead")
                        : otherForm(coursePath(one), courseAction(labs) + " instead"));
        if (several) {
            showCourseForm(one);
            return;
        }
        var wantedId = event.getLocation().getQueryParameters().getSingleParameter(LAB);
        Optional<Lab> wanted = wantedId.flatMap(
                id -> offered.stream().filter(lab -> lab.id().equals(id)).findFirst());
        if (wantedId.isPresent() && wanted.isEmpty()) {
            add(new Nothing("This lab is not available in this class. Publish it to the class first."));
            return;
        }
        showForm(
                one,
                new LabChoiceFields(
                        offered,
                        wanted.orElse(offered.getFirst()),
                        CourseOutline.of(labs, one.id()).groups()),
                Optional::of);
    }

    static String coursePath(CourseClass one) {
        return Desk.path(one, "assignments", "new") + "?" + COURSE;
    }

    /// Returns the name of the form for several assignments.
    static String courseAction(Labs labs) {
        return labs.course().isEmpty() ? "Assign several labs" : "Assign the course";
    }

    private static Anchor otherForm(String path, String text) {
        var link = new Anchor(path, text);
        link.addClassName("s");
        return link;
    }

    private AssignmentForm.ClassContext context(CourseClass one) {
        return new AssignmentForm.ClassContext(
                assignments.of(one.id()),
                exams.withholding(one.id()),
                outside.createPane(one),
                LocalTimes.ofBrowser(),
                clock.instant());
    }

    private void addForm(Div form, NativeButton... buttons) {
        var acts = new Div(buttons);
        acts.addClassName("act");
        var foot = new Div(told, acts);
        foot.addClassName("form-foot");
        add(form, foot);
    }

    private void showCourseForm(CourseClass one) {
        var form = new CourseForm(context(one), CourseOutline.of(labs, one.id()));
        var create = new NativeButton();
        create.addClassNames("btn", "primary");
        Runnable label = () ->
                create.setText("Create " + (form.count() == 0 ? "assignments" : Plural.of(form.count(), "assignment")));
        form.onChange(label);
        form.onChange(told::hush);
        label.run();
        create.addClickListener(_ -> form.validate()
                .or(() -> assignments.createAll(one.id(), form.plans()))
                .ifPresentOrElse(why -> told.refuse("No assignment was created.", why), () -> {
                    create.setEnabled(false);
                    Said.done(Plural.of(form.count(), "assignment was", "assignments were") + " created in “"
                            + one.name() + "”.");
                    Desk.go(Desk.path(one, "assignments"));
                }));
        addForm(form, create);
    }

    private void scenario(CourseClass one, String link) {
        try {
            var fields = new ScenarioFields(ScenarioLink.read(link));
            Lab draft = fields.lab();
            add(fields);
            showForm(one, new LabChoiceFields(List.of(draft), draft), _ -> made(fields));
        } catch (ProblemException unreadable) {
            add(new Nothing(unreadable.problems().getFirst().message()));
        }
    }

    /// Kept, so that it can be begun.
    private Optional<Lab> made(ScenarioFields fields) {
        try {
            var lab = fields.lab();
            labs.keep(lab);
            return Optional.of(lab);
        } catch (ProblemException wrong) {
            told.refuse(
                    NOT_GIVEN,
                    wrong.problems().stream()
                            .map(one -> one.message() + " " + one.maybe())
                            .collect(Collectors.joining("\n")));
            return Optional.empty();
        }
    }

    /// Adds the form and its buttons.
    ///
    /// @param finish returns the lab to assign, given the selected one; empty after it has shown an error
    private void showForm(CourseClass one, LabChoiceFields choice, Function<Lab, Optional<Lab>> finish) {
        var form = new AssignmentForm(context(one), choice);
        form.onChange(told::hush);
        Supplier<Optional<Lab>> lab = () -> finish.apply(choice.lab(form.values()));
        var give = new NativeButton(
                "Create assignment",
                _ -> form.validate()
                        .ifPresentOrElse(
                                why -> told.refuse(NOT_GIVEN, why),
                                () -> lab.get().ifPresent(chosen -> give(one, chosen, choice, form))));
        give.addClassNames("btn", "primary");
        var see = new NativeButton(
                "Preview as a learner",
                _ -> lab.get()
                        .ifPresent(chosen -> preview.open(chosen.id(), choice.mode(form.values()), chosen.hash())));
        see.addClassName("btn");
        addForm(form, give, see);
    }

    private void give(CourseClass one, Lab lab, LabChoiceFields choice, AssignmentForm form) {
        var settings = form.settings();
        var terms = settings.terms();
        var plan = new AssignmentPlan(
                lab.id(),
                terms.title(),
                choice.mode(form.values()),
                settings.dates(),
                terms.attempts(),
                terms.late(),
                choice.seeds(form.values()),
                settings.weight());
        switch (assignments.create(one.id(), plan)) {
            case AssignmentResult.Done(var made) -> {
                exams.setUp(made.id(), settings.exam());
                Said.done("“" + made.title() + "” was assigned to “" + one.name() + "”.");
                Desk.go(Desk.path(one, "assignments", made.id()));
            }
            case AssignmentResult.Refused(var why) -> told.refuse(NOT_GIVEN, why);
        }
    }
}
