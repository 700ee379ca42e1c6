package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.Extensions;
import io.faultline.course.Rubrics;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.Undo;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.course.grades.AttemptLabs;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;

/// One assignment: its settings, weight, dates, exceptions and rubrics.
@Route(value = Desk.OF_CLASS + "/assignments/:" + Desk.ASSIGNMENT + Desk.NUMBER, layout = DeskLayout.class)
@RolesAllowed(Role.INSTRUCTORS)
class AssignmentView extends Div implements BeforeEnterObserver, HasDynamicTitle {

    private final Desk desk;
    private final Assignments assignments;
    private final Courses courses;
    private final Extensions extensions;
    private final Rubrics rubrics;
    private final Undo undo;
    private final AttemptLabs labs;
    private final Preview preview;
    private final InstantSource clock;
    private String title = "Assignment";

    AssignmentView(
            Desk desk,
            Assignments assignments,
            Courses courses,
            Extensions extensions,
            Rubrics rubrics,
            Undo undo,
            AttemptLabs labs,
            Preview preview,
            InstantSource clock) {
        this.desk = desk;
        this.assignments = assignments;
        this.courses = courses;
        this.extensions = extensions;
        this.rubrics = rubrics;
        this.undo = undo;
        this.labs = labs;
        this.preview = preview;
        this.clock = clock;
        addClassNames("page", "assignment");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        var one = desk.classAt(event);
        var given = desk.assignmentAt(event, one).orElseThrow(NotFoundException::new);
        title = given.title();
        var times = LocalTimes.ofBrowser();
        boolean editable = desk.allows(one, ClassPermission.MANAGE);
        add(
                head(one, given, editable),
                new TermsPane(assignments, given, editable),
                new WeightPane(assignments, given, editable),
                new DatesPane(assignments, given, times, clock.instant(), editable));
        var allowances = assignments.allowances(given.id());
        add(new ExceptionsPane(extensions, given, allowances, courses.roster(one.id()), clock.instant(), editable));
        if (DecisionLab.is(given.lab().id())) {
            labs.of(given.lab()).stream()
                    .flatMap(lab -> lab.situations().pool().stream())
                    .forEach(situation -> add(new ScenarioPane(situation)));
        }
        rubrics.questions(given.id()).forEach(question -> add(new RubricPane(rubrics, one, given, question, editable)));
    }

    private Div head(CourseClass one, Assignment given, boolean editable) {
        var back = new Anchor(Desk.path(one, "assignments"), "‹ Assignments");
        back.addClassName("back");
        var name = new H3(given.title());
        var see = new NativeButton(
                "Preview as a learner",
                _ -> preview.open(given.lab().id(), given.mode(), given.lab().hash()));
        see.addClassName("btn");
        var grades = new Anchor(Desk.path(one, "grades", given.id()), "Grades");
        grades.addClassNames("btn", "primary");
        var grow = new Span();
        grow.addClassName("grow");
        var away = new NativeButton("Remove…", _ -> RemovalQuestion.open(assignments, undo, one, given));
        away.addClassName("btn");
        away.setVisible(editable);
        var duplicate = new NativeButton("Duplicate…", _ -> duplicate(one, given));
        duplicate.addClassName("btn");
        duplicate.setVisible(editable && one.isOpen());
        var head = new Div(back, name, grow, away, duplicate, see, grades);
        var exam = new Anchor(
                Desk.path(one, "exam", given.id()),
                given.mode() == Mode.EXAM ? "Exam settings and supervision" : "Restrictions");
        exam.addClassName("btn");
        head.addComponentAtIndex(head.indexOf(grades), exam);
        head.addClassName("page-head");
        return new Div(head, terms(given));
    }

    private void duplicate(CourseClass one, Assignment given) {
        if (getChildren().noneMatch(DuplicateForm.class::isInstance)) {
            addComponentAtIndex(1, new DuplicateForm(assignments, one, given, clock.instant()));
        }
    }

    private static Paragraph terms(Assignment given) {
        var points = Plural.of(given.lab().possible(), "point", "points");
        var mode = given.mode().shown().toLowerCase(Locale.ROOT);
        var words = DecisionLab.is(given.lab().id())
                ? List.of("Scenario", points, mode)
                : List.of("Lab revision " + given.lab().revision(), points, mode, GivenWords.seeds(given.seeds()));
        var terms = new Paragraph(String.join(" · ", words));
        terms.addClassNames("dim", "s", "terms");
        return terms;
    }

    @Override
    public String getPageTitle() {
        return title + " · Faultline";
    }
}
