package io.faultline.lti;

import io.faultline.account.Admission;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.course.access.Audit;
import io.faultline.course.access.ExternalEnrollment;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.ExternalClasses;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/// Links a platform's course to a class, at the first launch of one of its instructors. The launch stays open, so
/// that [LaunchAdmission] completes it afterwards. All methods throw [LtiException].
@Component
public final class CourseLinking {

    /// What an instructor can choose from.
    ///
    /// @param hasAccount whether the platform's user has an instructor account already
    /// @param linkable the unlinked classes that this account or the signed-in one owns
    public record Choices(
            String platformName, String courseTitle, String userName, boolean hasAccount, List<CourseClass> linkable) {}

    private final PlatformRepository platforms;
    private final LaunchRepository launches;
    private final CourseLinkRepository links;
    private final ExternalAccounts accounts;
    private final ExternalEnrollment enrollment;
    private final ExternalClasses classes;
    private final Courses courses;
    private final Audit audit;

    CourseLinking(
            PlatformRepository platforms,
            LaunchRepository launches,
            CourseLinkRepository links,
            ExternalAccounts accounts,
            ExternalEnrollment enrollment,
            ExternalClasses classes,
            Courses courses,
            Audit audit) {
        this.platforms = platforms;
        this.launches = launches;
        this.links = links;
        this.accounts = accounts;
        this.enrollment = enrollment;
        this.classes = classes;
        this.courses = courses;
        this.audit = audit;
    }

    private record Launch(Platform platform, PlatformCourse course, PlatformUser user) {

        ExternalIdentity identity() {
            return platform.identityOf(user.subject());
        }
    }

    /// Returns the choices, given the instructor who is signed in to this browser, if any.
    public Choices choices(String ticket, Optional<Person> signedIn) {
        Launch launch = instructorLaunch(ticket);
        return new Choices(
                launch.platform().name(),
                launch.course().title(),
                launch.user().name(),
                accountOf(launch).isPresent(),
                owners(launch, signedIn).stream()
                        .flatMap(owner -> linkableBy(owner).stream())
                        .distinct()
                        .toList());
    }

    /// Returns the instructor account of the platform's user, which is created if necessary.
    public Admission admitCreator(String ticket) {
        Launch launch = instructorLaunch(ticket);
        return enrollment.admitInstructor(launch.identity(), launch.user().name(), true);
    }

    /// Creates a class and links it. The account from [#admitCreator] must be signed in.
    public void createClass(String ticket, String name) {
        Launch launch = instructorLaunch(ticket);
        Person creator = accountOf(launch).orElseThrow();
        CourseId course = courses.courses().getFirst().id();
        audit.change(course, () -> switch (courses.createClass(course, name)) {
            case ClassResult.Created(var created) -> link(launch, created, creator);
            case ClassResult.NameTaken _ -> throw new LtiException("You already have a class with this name.");
            case ClassResult.BadName(var reason) -> throw new LtiException(reason);
        });
    }

    /// Links one of the linkable classes. A platform user who has no account yet signs in as its owner from then
    /// on.
    public void linkClass(String ticket, Optional<Person> signedIn, ClassId classId) {
        Launch launch = instructorLaunch(ticket);
        for (Person owner : owners(launch, signedIn)) {
            for (CourseClass owned : linkableBy(owner)) {
                if (owned.id().equals(classId)) {
                    audit.change(owned.course(), () -> {
                        if (accountOf(launch).isEmpty()) {
                            accounts.link(launch.identity(), owner.id());
                        }
                        return link(launch, owned, owner);
                    });
                    return;
                }
            }
        }
        throw new LtiException("Select a class that you own and that is not linked to another course.");
    }

    private CourseLink link(Launch launch, CourseClass courseClass, Person owner) {
        links.findByCourse(launch.course())
                .filter(old -> enrollment.findClass(old.classId()).isEmpty())
                .ifPresent(toDeletedClass -> links.delete(toDeletedClass.id()));
        CourseLink link = links.insert(courseClass.id(), launch.course());
        String description = launch.platform().name() + ": " + launch.course().title();
        audit.append(
                courseClass,
                owner,
                List.of(new Audit.Note(AuditKind.PLATFORM_LINKED, AuditSubject.NONE, "", description, "")));
        return link;
    }

    private Launch instructorLaunch(String ticket) {
        LaunchMessage message = launches.require(ticket);
        if (message.user().role() != PlatformRole.INSTRUCTOR) {
            throw new LtiException("Only an instructor of the course can link it to a class.");
        }
        return new Launch(platforms.requireEnabled(message.course().platformId()), message.course(), message.user());
    }

    private Optional<Person> accountOf(Launch launch) {
        return accounts.find(launch.identity(), NameScope.STAFF).map(Admission::person);
    }

    private List<Person> owners(Launch launch, Optional<Person> signedIn) {
        return Stream.concat(accountOf(launch).stream(), signedIn.stream()).toList();
    }

    private List<CourseClass> linkableBy(Person owner) {
        return classes.classesOwnedBy(owner.id()).stream()
                .filter(owned -> links.findByClass(owned.id()).isEmpty())
                .toList();
    }
}
