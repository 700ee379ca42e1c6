package io.faultline.course.administration;

import static io.faultline.course.classes.ClassPermission.MANAGE;
import static io.faultline.course.classes.ClassPermission.VIEW;

import io.faultline.account.Accounts;
import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.access.ClassRoll;
import io.faultline.course.access.Teaching;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassName;
import io.faultline.course.classes.ClassResult;
import io.faultline.course.classes.Course;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.CourseId;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.classes.Member;
import io.faultline.course.store.CourseTables;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Service;

/// The instructor's side of classes. Whatever names a class or a course here must be the caller's own; what
/// is not theirs is refused as if it did not exist.
@Service
public class Courses {

    private final CourseTables tables;
    private final Teaching teaching;
    private final ClassRoll roll;
    private final Accounts accounts;
    private final Audit audit;
    private final CurrentPerson current;
    private final RandomGenerator random;
    private final InstantSource clock;

    Courses(
            CourseTables tables,
            Teaching teaching,
            ClassRoll roll,
            Accounts accounts,
            Audit audit,
            CurrentPerson current,
            RandomGenerator random,
            InstantSource clock) {
        this.tables = tables;
        this.teaching = teaching;
        this.roll = roll;
        this.accounts = accounts;
        this.audit = audit;
        this.current = current;
        this.random = random;
        this.clock = clock;
    }

    /// The caller's own courses.
    @ForInstructors
    public List<Course> courses() {
        return tables.coursesOf(current.require().id());
    }

    /// Classes that the caller teaches, or that the caller is in.
    @ForSignedIn
    public List<CourseClass> classes() {
        var caller = current.require();
        return caller.isInstructor() ? tables.classesTaughtBy(caller.id()) : tables.classesWith(caller.id());
    }

    /// Returns a class that the caller teaches, with the caller's role in it.
    @ForInstructors
    public ClassAccess access(ClassId id) {
        return teaching.access(id);
    }

    @ForInstructors
    public ClassResult createClass(CourseId course, String typedName) {
        if (courses().stream().noneMatch(own -> own.id().equals(course))) {
            throw Teaching.noSuch("course");
        }
        var name = ClassName.parse(typedName).orElse("");
        if (name.isEmpty()) {
            return new ClassResult.BadName(ClassName.RULE);
        }
        if (classes().stream()
                .anyMatch(other -> other.course().equals(course) && other.name().equals(name))) {
            return new ClassResult.NameTaken();
        }
        try {
            return new ClassResult.Created(
                    audit.change(course, () -> tables.addClass(course, name, freshCode(), clock.instant())));
        } catch (DuplicateKeyException somebodyWasQuicker) {
            return new ClassResult.NameTaken();
        }
    }

    /// Who is in a class, and since when; first come first. Whoever has left is still there, and marked.
    @ForInstructors
    public List<Member> roster(ClassId id) {
        return roll.of(teaching.own(id, VIEW).id());
    }

    /// A new join code; the old one opens nothing from now on.
    @ForInstructors
    public JoinCode renewCode(ClassId id) {
        var code = freshCode();
        tables.newCode(teaching.own(id, MANAGE).id(), code);
        return code;
    }

    /// Nobody new may join, and no new attempts start; whoever is in stays in.
    @ForInstructors
    public void close(ClassId id) {
        audit.change(teaching.own(id, MANAGE).course(), () -> {
            var own = teaching.own(id, MANAGE);
            if (own.isOpen()) {
                tables.close(id, clock.instant());
                audit.append(own, new Note(AuditKind.CLASS_CHANGED, AuditSubject.NONE, "open", "closed", ""));
            }
            return id;
        });
    }

    /// Puts the name of a learner right, who signs in with the new one from then on.
    ///
    /// @return why not; empty when it is done
    @ForInstructors
    public Optional<String> rename(ClassId id, PersonId learner, String name) {
        var own = teaching.own(id, MANAGE);
        var member = roll.find(id, learner).orElseThrow(() -> Teaching.noSuch("learner"));
        return audit.change(own.course(), () -> {
            var fault = accounts.rename(learner, name);
            if (fault.isEmpty()) {
                var was = member.person().name();
                var terms = AuditTerms.ofNames(was, name.strip());
                audit.append(own, Note.ofIdentity(AuditKind.LEARNER_CHANGED, learner, was, name.strip(), terms));
            }
            return fault;
        });
    }

    private JoinCode freshCode() {
        return tables.freshCode(random);
    }
}
