package io.faultline.ui.lti;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.CurrentPerson;
import io.faultline.account.person.Role;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformCourses;
import io.faultline.lti.PlatformStatus;
import io.faultline.lti.grades.ScoreState;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.UndoNotice;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;

/// The learning platform of a class: its course, the roster and the grades that are sent there.
@Route(value = Desk.OF_CLASS + "/" + ClassPlatformView.PAGE, layout = DeskLayout.class)
@PageTitle("Learning platform · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class ClassPlatformView extends Div implements BeforeEnterObserver {

    static final String PAGE = "platform";

    private final Desk desk;
    private final PlatformCourses courses;
    private final Undo undo;
    private final CurrentPerson current;
    private final InstantSource clock;

    ClassPlatformView(Desk desk, PlatformCourses courses, Undo undo, CurrentPerson current, InstantSource clock) {
        this.desk = desk;
        this.courses = courses;
        this.undo = undo;
        this.current = current;
        this.clock = clock;
        addClassNames("page", "platform-page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        CourseClass courseClass = desk.classAt(event);
        courses.status(courseClass.id()).ifPresentOrElse(status -> show(courseClass, status), this::showUnlinked);
    }

    private void showUnlinked() {
        String text = "This class is not linked to a learning platform. Once the administrator has registered the"
                + " platform, open Faultline from your course there and choose this class.";
        add(
                current.require().isAdministrator()
                        ? new Nothing(text, new Anchor("/" + PlatformsView.ROUTE, "Learning platforms"))
                        : new Nothing(text));
    }

    private void show(CourseClass courseClass, PlatformStatus status) {
        boolean manages = status.enabled() && desk.allows(courseClass, ClassPermission.MANAGE);
        var link = new Section(
                new H3("Learning platform"),
                new Paragraph("Linked to the course “" + status.courseTitle() + "” in " + status.platformName()
                        + ". To add assignments, add a Faultline activity there and select its content."));
        if (!status.enabled()) {
            var disabled = new Told();
            disabled.note(
                    "The administrator has disabled this platform.",
                    "Nobody can sign in from it, and grades stay pending.");
            link.add(disabled);
        }
        if (desk.allows(courseClass, ClassPermission.ADMINISTER)) {
            link.add(new Deed("Unlink…", () -> confirmUnlink(courseClass, status)).small());
        }
        add(
                link,
                roster(courseClass, status, manages),
                new CourseTotalSection(courses, courseClass.id(), status, manages),
                new ScoreList(courses, courseClass.id(), status, manages, clock));
    }

    private Section roster(CourseClass courseClass, PlatformStatus status, boolean manages) {
        String synchronizedAt = status.rosterSyncedAt()
                .map(time -> "Last synchronized " + LocalTimes.ofBrowser().words(time, clock.instant()) + ".")
                .orElse("Learners join when they first open an activity, or when you synchronize the roster.");
        var section = new Section(
                new H3("Roster"),
                new Paragraph(Count.learners(status.learners()) + " from the platform. " + synchronizedAt));
        if (!status.localLearners().isEmpty()) {
            section.add(new Paragraph("No grades are sent for "
                    + Count.learners(status.localLearners().size())
                    + " without a platform account: " + RosterDialog.names(status.localLearners())
                    + ". If someone is on the roster twice, merge the two rows."));
        }
        if (manages) {
            var error = new Told();
            var synchronize = new Deed("Synchronize roster…", () -> {
                error.hush();
                try {
                    new RosterDialog(courses, undo, courseClass.id(), courses.previewRoster(courseClass.id())).open();
                } catch (LtiException failure) {
                    error.refuse("The roster could not be read. Nothing was changed.", failure.getMessage());
                }
            });
            synchronize.meanwhile("Reading the roster…").button().addClickListener(_ -> synchronize.over());
            section.add(synchronize, error);
        }
        return section;
    }

    private void confirmUnlink(CourseClass courseClass, PlatformStatus status) {
        long unsent = status.count(ScoreState.PENDING) + status.count(ScoreState.FAILED);
        String text = Count.learners(status.learners()) + " can no longer sign in from the course, and "
                + Plural.of(unsent, "unsent grade is", "unsent grades are")
                + " not sent. Their work and the grades in the"
                + " platform are kept. " + UndoNotice.HINT;
        new Question("Unlink “" + status.courseTitle() + "”?", text, "Cancel", "Unlink", () -> {
                    try {
                        UndoNotice.show(undo, courses.unlink(courseClass.id()), "The course has been unlinked.");
                    } catch (LtiException refused) {
                        Said.done(refused.getMessage());
                    }
                    Desk.again();
                })
                .open();
    }
}
