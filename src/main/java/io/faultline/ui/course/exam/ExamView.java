package io.faultline.ui.course.exam;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.shared.Registration;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.exams.Exams;
import io.faultline.course.exams.MakeUpExams;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.field.FormField;
import jakarta.annotation.security.RolesAllowed;
import org.jspecify.annotations.Nullable;

/// The restrictions of an assignment, and for an exam its supervision.
@Route(value = Desk.OF_CLASS + "/exam/:" + Desk.ASSIGNMENT + Desk.NUMBER, layout = DeskLayout.class)
@RolesAllowed(Role.INSTRUCTORS)
class ExamView extends Div implements BeforeEnterObserver, HasDynamicTitle {

    private static final int POLL_MILLIS = 2_000;
    private static final String UNCHANGED = "Nothing was changed.";

    private final Desk desk;
    private final Exams exams;
    private final MakeUpExams makeUps;
    private final OutsideAccess outside;
    private final Assignments assignments;
    private String title = "Exam";
    private @Nullable SupervisionPane supervision;
    private @Nullable Registration polling;

    ExamView(Desk desk, Exams exams, MakeUpExams makeUps, OutsideAccess outside, Assignments assignments) {
        this.desk = desk;
        this.exams = exams;
        this.makeUps = makeUps;
        this.outside = outside;
        this.assignments = assignments;
        addClassNames("page", "exam-page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        supervision = null;
        var one = desk.classAt(event);
        var given = desk.assignmentAt(event, one).orElseThrow(NotFoundException::new);
        title = given.title();
        var back = new Anchor(Desk.path(one, "assignments", given.id()), "‹ Assignment");
        back.addClassName("back");
        var head = new Div(back, new H3(given.title()));
        head.addClassName("page-head");
        boolean manages = desk.allows(one, ClassPermission.MANAGE);
        add(head);
        if (given.mode() == Mode.EXAM) {
            supervision =
                    new SupervisionPane(exams, makeUps, given, desk.allows(one, ClassPermission.SUPERVISE), manages);
            add(supervision);
        }
        add(settings(one, given, manages));
    }

    private Section settings(CourseClass one, Assignment given, boolean manages) {
        var others = assignments.of(given.classId()).stream()
                .filter(other -> !other.id().equals(given.id()))
                .toList();
        var fields = new ExamFields(others, exams.withholding(given.classId()), outside.createPane(one));
        fields.suit(given.lab().id(), given.mode());
        fields.set(exams.settings(given.id()));
        var body = new Div(fields);
        body.addClassName("form-fields");
        if (given.isReleased()) {
            body.add(new Paragraph("The grades are released, so this assignment does not withhold its lab."));
        }
        if (manages) {
            var told = new Told();
            var save = new NativeButton("Save settings", _ -> save(given, fields, told));
            save.addClassName("btn");
            var hint = new Span("Changes also apply to attempts in progress.");
            hint.addClassNames("dim", "s");
            var actions = new Div(save, hint);
            actions.addClassName("act");
            body.add(told, actions);
        } else {
            fields.setReadOnly();
        }
        var section = new Section(new H4("Restrictions"), body);
        section.addClassName("form-part");
        return section;
    }

    private void save(Assignment given, ExamFields fields, Told told) {
        FormField.faults(fields.fields())
                .or(() -> exams.configure(given.id(), fields.settings()))
                .ifPresentOrElse(why -> told.refuse(UNCHANGED, why), () -> {
                    told.hush();
                    Said.done("The settings were saved.");
                    refresh();
                });
    }

    private void refresh() {
        if (supervision != null) {
            supervision.refresh();
        }
    }

    @Override
    protected void onAttach(AttachEvent event) {
        event.getUI().setPollInterval(POLL_MILLIS);
        polling = event.getUI().addPollListener(_ -> refresh());
    }

    @Override
    protected void onDetach(DetachEvent event) {
        event.getUI().setPollInterval(-1);
        if (polling != null) {
            polling.remove();
            polling = null;
        }
    }

    @Override
    public String getPageTitle() {
        return title + " · Faultline";
    }
}
