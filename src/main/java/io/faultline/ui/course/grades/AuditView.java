package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.Courses;
import io.faultline.course.audit.AuditCheck;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.RequiresPermission;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.function.UnaryOperator;

/// Every change of a class, the latest first, and the proof that none of them was touched since.
@Route(value = Desk.OF_CLASS + "/audit", layout = DeskLayout.class)
@PageTitle("Audit log · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@RequiresPermission(ClassPermission.EXPORT)
class AuditView extends Div implements BeforeEnterObserver {

    private static final int AT_ONCE = 100;

    private final Desk desk;
    private final AuditTrail trail;
    private final Courses courses;
    private final Assignments assignments;
    private final InstantSource clock;
    private final Told told = new Told();
    private int shown;

    AuditView(Desk desk, AuditTrail trail, Courses courses, Assignments assignments, InstantSource clock) {
        this.desk = desk;
        this.trail = trail;
        this.courses = courses;
        this.assignments = assignments;
        this.clock = clock;
        addClassNames("page", "audit");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        told.hush();
        shown = 0;
        var one = desk.classAt(event);
        var back = new Anchor(Desk.path(one, "grades"), "‹ Gradebook");
        back.addClassName("back");
        var verify = new NativeButton("Verify integrity", _ -> verify(one));
        verify.addClassName("btn");
        var head = new Div(back, new H3("Audit log"), verify);
        head.addClassName("page-head");
        var says = new Paragraph("The changes in this class. Each entry includes a hash of the previous one in the "
                + "course, so modified or missing entries can be detected. Deleting a learner redacts entries, "
                + "calculates their hashes again and records the previous last hash.");
        says.addClassNames("dim", "s");
        var list = new Div();
        var more = new NativeButton("Show earlier entries", click -> more(one, list, click.getSource()));
        more.addClassName("btn");
        add(head, says, told, list, more);
        more(one, list, more);
    }

    private void more(CourseClass one, Div list, NativeButton button) {
        var entries = trail.entries(one.id(), shown, AT_ONCE);
        shown += entries.size();
        button.setVisible(entries.size() == AT_ONCE);
        if (shown == 0) {
            list.add(new Paragraph("The audit log is empty."));
            return;
        }
        var subjects = Subjects.of(one.id(), courses, assignments);
        list.add(new HistoryList(
                entries, UnaryOperator.identity(), subjects::words, LocalTimes.ofBrowser(), clock.instant()));
    }

    private void verify(CourseClass one) {
        switch (trail.verify(one.id())) {
            case AuditCheck.Whole(long entries) ->
                told.note(
                        "Verified: " + Plural.of(entries, "entry is", "entries are") + " intact.",
                        "The check covers all classes of the course.");
            case AuditCheck.Broken(long seq, var why) -> told.refuse("Entry " + seq + " failed verification.", why);
        }
    }
}
