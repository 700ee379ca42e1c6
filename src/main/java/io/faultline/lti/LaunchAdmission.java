package io.faultline.lti;

import io.faultline.account.Admission;
import io.faultline.account.person.Person;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.StaffRole;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Decides who a verified launch signs in, and where they go. All methods throw [LtiException].
@Component
public final class LaunchAdmission {

    /// Somebody who may be signed in, and the assignment that they opened.
    ///
    /// @param notice why they cannot go on to the class or the assignment; they are signed in nevertheless
    public record Entry(
            Admission admission, CourseClass courseClass, Optional<AssignmentId> assignment, Optional<String> notice) {}

    /// A course's link, and its class, which has not been deleted.
    record LinkedClass(CourseLink link, CourseClass courseClass) {}

    static final String REMOVED_FROM_STAFF =
            "You have been removed from the staff of this class. To return, ask its owner for an invitation.";

    private final PlatformRepository platforms;
    private final LaunchRepository launches;
    private final CourseLinkRepository links;
    private final ExternalEnrollment enrollment;
    private final ExternalClasses classes;
    private final AssignmentCopies copies;
    private final LineItems lineItems;
    private final Audit audit;

    LaunchAdmission(
            PlatformRepository platforms,
            LaunchRepository launches,
            CourseLinkRepository links,
            ExternalEnrollment enrollment,
            ExternalClasses classes,
            AssignmentCopies copies,
            LineItems lineItems,
            Audit audit) {
        this.platforms = platforms;
        this.launches = launches;
        this.links = links;
        this.enrollment = enrollment;
        this.classes = classes;
        this.copies = copies;
        this.lineItems = lineItems;
        this.audit = audit;
    }

    /// Completes a launch. Returns nothing, and leaves the launch open, if an instructor must link the course
    /// first.
    public Optional<Entry> enter(String ticket) {
        LaunchMessage message = launches.require(ticket);
        Platform platform = platforms.requireEnabled(message.course().platformId());
        PlatformUser user = message.user();
        if (user.role() == PlatformRole.OTHER) {
            throw new LtiException(
                    "Only the learners, instructors and teaching assistants of a course can open Faultline.");
        }
        Optional<LinkedClass> linked = findLinkedClass(message.course());
        if (linked.isEmpty()) {
            if (user.role() == PlatformRole.INSTRUCTOR) {
                return Optional.empty();
            }
            throw new LtiException("This course is not linked to a class in Faultline. An instructor of the course must"
                    + " open the activity first.");
        }
        launches.consume(ticket);
        CourseClass courseClass = linked.get().courseClass();
        boolean learner = user.role() == PlatformRole.LEARNER;
        Admission admission =
                learner ? admitLearner(platform, user, courseClass) : admitStaff(platform, user, courseClass);
        if (!learner
                && classes.findAccess(courseClass.id(), admission.person().id()).isEmpty()) {
            // They need a session to accept an invitation.
            return Optional.of(new Entry(admission, courseClass, Optional.empty(), Optional.of(REMOVED_FROM_STAFF)));
        }
        Optional<AssignmentId> assignment = message.assignment()
                .flatMap(id -> copies.resolve(courseClass.id(), id))
                .map(Assignment::id);
        if (assignment.isPresent() && !message.lineItemUrl().isEmpty()) {
            lineItems.remember(linked.get().link(), assignment.get(), message.lineItemUrl());
        }
        Optional<String> notice = message.assignment().isPresent() && assignment.isEmpty()
                ? Optional.of("The assignment of this activity has been removed or belongs to another class. An"
                        + " instructor can select another one in the settings of the activity.")
                : Optional.empty();
        return Optional.of(new Entry(admission, courseClass, assignment, notice));
    }

    /// Returns the class of a course, and stores what the launch says about the course's title and services.
    Optional<LinkedClass> findLinkedClass(PlatformCourse course) {
        Optional<CourseLink> link = links.findByCourse(course);
        link.filter(known -> !known.course().updatedBy(course).equals(known.course()))
                .ifPresent(known -> links.update(known.id(), known.course().updatedBy(course)));
        return link.flatMap(known -> enrollment.findClass(known.classId()).map(found -> new LinkedClass(known, found)));
    }

    /// Returns the account of an instructor or assistant, who joins the staff at their first launch only. Later,
    /// the role that the owner gives them stays until their role in the platform changes.
    Admission admitStaff(Platform platform, PlatformUser user, CourseClass courseClass) {
        boolean instructor = user.role() == PlatformRole.INSTRUCTOR;
        StaffRole role = instructor ? StaffRole.INSTRUCTOR : StaffRole.ASSISTANT;
        return audit.change(courseClass.course(), () -> {
            Admission admission =
                    enrollment.admitInstructor(platform.identityOf(user.subject()), user.name(), instructor);
            Person person = admission.person();
            Optional<PlatformRole> before = links.findStaffRole(courseClass.id(), person.id());
            if (before.equals(Optional.of(user.role()))) {
                return admission;
            }
            if (before.isEmpty()) {
                enrollment.addStaff(courseClass, person, role);
            } else {
                classes.findAccess(courseClass.id(), person.id())
                        .filter(access -> access.role() != StaffRole.OWNER && access.role() != role)
                        .ifPresent(access -> classes.changeRole(access, person, role));
            }
            links.setStaffRole(courseClass.id(), person.id(), user.role());
            return admission;
        });
    }

    private Admission admitLearner(Platform platform, PlatformUser user, CourseClass courseClass) {
        var result =
                enrollment.admitLearner(courseClass, platform.identityOf(user.subject()), user.name(), user.details());
        return switch (result) {
            case ExternalEnrollment.Result.Admitted(var admission) -> admission;
            case ExternalEnrollment.Result.Refused(var reason) -> throw new LtiException(reason);
        };
    }
}
