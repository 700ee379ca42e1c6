package io.faultline.course.access;

import io.faultline.account.Admission;
import io.faultline.account.ExternalAccounts;
import io.faultline.account.person.ExternalIdentity;
import io.faultline.account.person.NameScope;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Identity;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// Enrolls people whose identity a learning platform or an OpenID provider has confirmed. The caller has verified
/// the token and decided that the person belongs in the class; nobody needs to be signed in.
@Component
public final class ExternalEnrollment {

    /// The result of admitting a learner.
    public sealed interface Result {

        record Admitted(Admission admission) implements Result {}

        /// The reason is written for the learner.
        record Refused(String reason) implements Result {}
    }

    private final CourseTables classes;
    private final EnrolmentTable enrollments;
    private final StaffTable staff;
    private final ExternalAccounts accounts;
    private final Audit audit;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    ExternalEnrollment(
            CourseTables classes,
            EnrolmentTable enrollments,
            StaffTable staff,
            ExternalAccounts accounts,
            Audit audit,
            TransactionOperations transactions,
            InstantSource clock) {
        this.classes = classes;
        this.enrollments = enrollments;
        this.staff = staff;
        this.accounts = accounts;
        this.audit = audit;
        this.transactions = transactions;
        this.clock = clock;
    }

    public Optional<CourseClass> findClass(ClassId id) {
        return classes.findClass(id);
    }

    public Optional<CourseClass> findClass(JoinCode code) {
        return classes.classBy(code);
    }

    /// Returns the classes that a learner is or was enrolled in.
    public List<CourseClass> classesOf(PersonId learner) {
        return classes.classesWith(learner);
    }

    /// Returns whether a learner is in a class and has not been removed.
    public boolean isEnrolled(ClassId id, PersonId learner) {
        return enrollments.isEnrolled(id, learner);
    }

    /// Returns the learner with this identity, who is enrolled first if necessary. The name and the details are
    /// only shown; they never identify anybody.
    public Result admitLearner(CourseClass into, ExternalIdentity identity, String name, Identity details) {
        return audit.change(into.course(), () -> {
            var known = accounts.find(identity, into.scope());
            if (known.isPresent()) {
                return enrollments.isEnrolled(into.id(), known.get().person().id())
                        ? new Result.Admitted(known.get())
                        : new Result.Refused("You have been removed from this class. Contact your instructor.");
            }
            if (!into.isOpen()) {
                return new Result.Refused("The class “" + into.name() + "” is closed to new learners.");
            }
            if (classes.memberCount(into.id()) >= CourseClass.MOST_MEMBERS) {
                return new Result.Refused("The class “" + into.name() + "” is full.");
            }
            var admission = accounts.create(identity, into.scope(), name);
            Person learner = admission.person();
            enrollments.add(into.id(), learner.id(), details, clock.instant());
            var joined = Audit.Note.ofIdentity(
                    AuditKind.LEARNER_JOINED, learner.id(), "", learner.name(), AuditTerms.ofNames(learner.name()));
            audit.append(into, learner, List.of(joined));
            return new Result.Admitted(admission);
        });
    }

    /// Returns the instructor account with this identity, which is created if necessary.
    ///
    /// @param mayCreateClasses whether the account gets a course of its own
    public Admission admitInstructor(ExternalIdentity identity, String name, boolean mayCreateClasses) {
        try {
            return findOrCreateInstructor(identity, name, mayCreateClasses);
        } catch (DuplicateKeyException createdMeanwhile) {
            // Another request has just taken this identity or this name.
            return findOrCreateInstructor(identity, name, mayCreateClasses);
        }
    }

    private Admission findOrCreateInstructor(ExternalIdentity identity, String name, boolean mayCreateClasses) {
        return Objects.requireNonNull(transactions.execute(_ -> {
            var admission = accounts.find(identity, NameScope.STAFF)
                    .orElseGet(() -> accounts.create(identity, NameScope.STAFF, name));
            if (mayCreateClasses) {
                classes.ensureCourse(admission.person().id(), clock.instant());
            }
            return admission;
        }));
    }

    /// Adds an instructor account to the staff of a class, unless it has a role there already.
    public void addStaff(CourseClass into, Person member, StaffRole role) {
        audit.change(into.course(), () -> {
            if (staff.findRole(into.id(), member.id()).isEmpty()) {
                staff.setRole(into.id(), member.id(), role);
                var joined = new Audit.Note(AuditKind.STAFF_JOINED, AuditSubject.NONE, "", role.label(), "");
                audit.append(into, member, List.of(joined));
            }
            return member;
        });
    }
}
