package io.faultline.ui.course.settings;

import static io.faultline.ui.course.settings.SettingsSection.button;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.Assignments;
import io.faultline.course.administration.AuditTrail;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.RunningAttempts;
import io.faultline.privacy.ClassDeletion;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.EndingAttemptList;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.privacy.DeleteClassButton;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;

/// The Settings tab of a class. Each section appears only for the roles that can use it.
@Route(value = Desk.OF_CLASS + "/settings", layout = DeskLayout.class)
@PageTitle("Settings · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class ClassSettingsView extends Div implements BeforeEnterObserver {

    private final Desk desk;
    private final Courses courses;
    private final ClassLifecycle lifecycle;
    private final Assignments assignments;
    private final RunningAttempts running;
    private final StaffSection staff;
    private final ClassDeletion deletion;
    private final AuditTrail auditTrail;
    private final Undo undo;

    ClassSettingsView(
            Desk desk,
            Courses courses,
            ClassLifecycle lifecycle,
            Assignments assignments,
            RunningAttempts running,
            StaffSection staff,
            ClassDeletion deletion,
            AuditTrail auditTrail,
            Undo undo) {
        this.desk = desk;
        this.courses = courses;
        this.lifecycle = lifecycle;
        this.assignments = assignments;
        this.running = running;
        this.staff = staff;
        this.deletion = deletion;
        this.auditTrail = auditTrail;
        this.undo = undo;
        addClassNames("page", "class-settings");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        ClassAccess access = courses.access(desk.classAt(event).id());
        CourseClass courseClass = access.courseClass();
        var title = new H3("Settings");
        title.addClassName("sr");
        add(title);
        if (access.allows(ClassPermission.MANAGE)) {
            add(name(courseClass));
        }
        add(staff.create(access));
        var platform = new Anchor(Desk.path(courseClass, "platform"), "Show link, roster and grade return");
        platform.addClassName("btn");
        add(new SettingsSection(
                        "Learning platform", "A class can be linked to a course in Moodle or another LTI 1.3 platform.")
                .with(platform));
        if (access.allows(ClassPermission.EXPORT)) {
            add(new SettingsSection(
                            "Next term",
                            "A copy has the assignments, exam settings and labs of this class, with shifted dates "
                                    + "and a new class code. Learners and grades are not copied.")
                    .with(button(
                            "Copy class…",
                            () -> new CopyClassDialog(lifecycle, access, assignments.of(courseClass.id())).open())));
        }
        if (access.allows(ClassPermission.ADMINISTER)) {
            add(courseClass.isArchived() ? archived(courseClass) : active(courseClass));
        }
    }

    private SettingsSection name(CourseClass courseClass) {
        var name = new TextField("Class name");
        name.setValue(courseClass.name());
        name.setManualValidation(true);
        name.setValueChangeMode(ValueChangeMode.EAGER);
        var save = button(
                "Rename",
                () -> lifecycle
                        .rename(courseClass.id(), name.getValue())
                        .ifPresentOrElse(
                                reason -> {
                                    name.setErrorMessage(reason);
                                    name.setInvalid(true);
                                    name.focus();
                                },
                                () -> done("The class was renamed.")));
        save.addClickShortcut(Key.ENTER).listenOn(name);
        return new SettingsSection("Name", "Learners see the name with their assignments.").with(name, save);
    }

    private SettingsSection active(CourseClass courseClass) {
        return new SettingsSection(
                        "Archive",
                        "An archived class is closed and read-only. Its grades can still be viewed and exported. "
                                + "Archive a class before you delete it.")
                .with(button("Archive class…", () -> confirmArchive(courseClass)));
    }

    private SettingsSection archived(CourseClass courseClass) {
        return new SettingsSection(
                        "Archive", "This class is archived. A restored class stays closed until you reopen it.")
                .with(
                        button("Restore class", () -> {
                            lifecycle.restore(courseClass.id());
                            done("The class was restored.");
                        }),
                        new DeleteClassButton(deletion, auditTrail, undo, courseClass));
    }

    private void confirmArchive(CourseClass courseClass) {
        var all = assignments.of(courseClass.id());
        long learners =
                courses.roster(courseClass.id()).stream().filter(Member::isIn).count();
        long unreleased =
                all.stream().filter(assignment -> !assignment.isReleased()).count();
        String text =
                "It has " + Count.learners(learners) + " and " + Plural.of(all.size(), "assignment", "assignments")
                        + (unreleased == 0 ? "" : ", " + unreleased + " with unreleased grades")
                        + ". Learners can view their work but not continue it, and nobody can change grades. "
                        + "Work that was not submitted counts as 0 in the totals. You can restore the class at any time.";
        Runnable archive = () -> {
            lifecycle.archive(courseClass.id());
            done("The class was archived.");
        };
        var content = new Div(new Paragraph(text), new EndingAttemptList(running.endedByArchiving(courseClass.id())));
        var question =
                new Question("Archive “" + courseClass.name() + "”?", content, "Cancel", "Archive class", archive);
        question.addClassName("question");
        question.open();
    }

    private static void done(String text) {
        Said.done(text);
        Desk.again();
    }
}
