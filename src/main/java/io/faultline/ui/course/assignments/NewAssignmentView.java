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
import io.faultline.course.exams.ExamSettings;
import io.faultline.course.exams.Exams;
import io.faultline.lab.Lab;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.link.ScenarioLink;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.RequiresPermission;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.exam.ExamFields;
import io.faultline.ui.course.exam.OutsideAccess;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.workbench.library.Labs;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Gives a lab to a class, or a scenario.
@Route(value = Desk.OF_CLASS + "/assignments/new", layout = DeskLayout.class)
@PageTitle("New assignment · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@RequiresPermission(ClassPermission.MANAGE)
class NewAssignmentView extends Div implements BeforeEnterObserver {

    /// A scenario that is to be given, as [ScenarioLink] has it.
    private static final String SCENARIO = "s";
    /// The ID of the lab to select.
    private static final String LAB = "lab";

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
        var head = new Div(back, new H3("New assignment"));
        head.addClassName("page-head");
        add(head);
        var asked = event.getLocation().getQueryParameters().getSingleParameter(SCENARIO);
        if (asked.isPresent()) {
            scenario(one, asked.get());
            return;
        }
        var offered = labs.offeredToClass(one.id().value());
        if (offered.isEmpty()) {
            add(new Nothing("No labs are available. A lab can be assigned after it passes validation."));
            return;
        }
        var wantedId = event.getLocation().getQueryParameters().getSingleParameter(LAB);
        Optional<Lab> wanted = wantedId.flatMap(
                id -> offered.stream().filter(lab -> lab.id().equals(id)).findFirst());
        if (wantedId.isPresent() && wanted.isEmpty()) {
            add(new Nothing("This lab is not available in this class. Publish it to the class first."));
            return;
        }
        var form = form(one, offered);
        wanted.ifPresent(form::select);
        add(form, foot(one, form, form::lab));
    }

    private AssignmentForm form(CourseClass one, List<Lab> offered) {
        var restrictions =
                new ExamFields(assignments.of(one.id()), exams.withholding(one.id()), outside.createPane(one));
        return new AssignmentForm(offered, restrictions, LocalTimes.ofBrowser(), clock.instant());
    }

    private void scenario(CourseClass one, String link) {
        try {
            var fields = new ScenarioFields(ScenarioLink.read(link));
            var form = form(one, List.of(fields.lab()));
            fields.changed(made -> form.offer(List.of(made)));
            add(fields, form, foot(one, form, () -> made(fields)));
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

    /// @param lab that is given
    private Div foot(CourseClass one, AssignmentForm form, Supplier<Optional<Lab>> lab) {
        var give = new NativeButton("Create assignment", _ -> give(one, form, lab));
        give.addClassNames("btn", "primary");
        var see = new NativeButton(
                "Preview as a learner",
                _ -> lab.get().ifPresent(chosen -> preview.open(chosen.id(), form.mode(), chosen.hash())));
        see.addClassName("btn");
        var acts = new Div(give, see);
        acts.addClassName("act");
        var foot = new Div(told, acts);
        foot.addClassName("form-foot");
        return foot;
    }

    private void give(CourseClass one, AssignmentForm form, Supplier<Optional<Lab>> lab) {
        form.faults()
                .ifPresentOrElse(
                        why -> told.refuse(NOT_GIVEN, why),
                        () -> lab.get().flatMap(form::plan).ifPresent(plan -> give(one, plan, form.restrictions())));
    }

    private void give(CourseClass one, AssignmentPlan plan, ExamSettings restrictions) {
        var problem = restrictions.problem(plan.lab(), plan.mode());
        if (problem.isPresent()) {
            told.refuse(NOT_GIVEN, problem.get());
            return;
        }
        switch (assignments.create(one.id(), plan)) {
            case AssignmentResult.Done(var made) -> {
                exams.configure(made.id(), restrictions);
                Said.done("“" + made.title() + "” was assigned to “" + one.name() + "”.");
                Desk.go(Desk.path(one, "assignments", made.id()));
            }
            case AssignmentResult.Refused(var why) -> told.refuse(NOT_GIVEN, why);
        }
    }
}
