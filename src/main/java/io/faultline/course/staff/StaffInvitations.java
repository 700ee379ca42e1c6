package io.faultline.course.staff;

import static io.faultline.course.classes.ClassPermission.ADMINISTER;

import io.faultline.account.CurrentPerson;
import io.faultline.account.StaffAccounts;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.person.Person;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Teaching;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.StaffRole;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Invites people to the staff of a class. Whoever has the link joins with an instructor account, or creates one.
@Service
public class StaffInvitations {

    public static final int MAX_RECIPIENT_LENGTH = 100;
    static final int MAX_OPEN_INVITATIONS = 100;
    private static final int SECRET_BYTES = 18;

    private final Teaching teaching;
    private final InvitationTable invitations;
    private final StaffTable staff;
    private final CourseTables courses;
    private final StaffAccounts accounts;
    private final Audit audit;
    private final CurrentPerson current;
    private final TransactionOperations transactions;
    private final RandomGenerator random;
    private final InstantSource clock;

    StaffInvitations(
            Teaching teaching,
            InvitationTable invitations,
            StaffTable staff,
            CourseTables courses,
            StaffAccounts accounts,
            Audit audit,
            CurrentPerson current,
            TransactionOperations transactions,
            RandomGenerator random,
            InstantSource clock) {
        this.teaching = teaching;
        this.invitations = invitations;
        this.staff = staff;
        this.courses = courses;
        this.accounts = accounts;
        this.audit = audit;
        this.current = current;
        this.transactions = transactions;
        this.random = random;
        this.clock = clock;
    }

    @ForInstructors
    public InvitationResult invite(ClassId id, StaffRole role, String typedRecipient) {
        var courseClass = teaching.own(id, ADMINISTER);
        String recipient =
                typedRecipient.replaceAll("(?U)[\\s\\p{Cntrl}]+", " ").strip();
        if (recipient.isEmpty() || recipient.length() > MAX_RECIPIENT_LENGTH) {
            return new InvitationResult.Refused(
                    "Enter a name or an email address of at most " + MAX_RECIPIENT_LENGTH + " characters.");
        }
        var bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        String secret = HexFormat.of().formatHex(bytes);
        return audit.change(courseClass.course(), () -> {
            if (invitations.findByClass(id).size() >= MAX_OPEN_INVITATIONS) {
                return new InvitationResult.Refused(
                        "This class has " + MAX_OPEN_INVITATIONS + " open invitations. Revoke one first.");
            }
            invitations.add(id, role, recipient, secret, current.require().id());
            audit.append(courseClass, note(AuditKind.STAFF_INVITED, "", recipient + ": " + role.label()));
            return new InvitationResult.Created(secret);
        });
    }

    /// Returns the invitations that have not been accepted and have not expired.
    @ForInstructors
    public List<StaffInvitation> list(ClassId id) {
        return invitations.findByClass(teaching.own(id, ADMINISTER).id());
    }

    @ForInstructors
    public void revoke(ClassId id, long invitationId) {
        var courseClass = teaching.own(id, ADMINISTER);
        audit.change(courseClass.course(), () -> {
            for (StaffInvitation invitation : invitations.findByClass(id)) {
                if (invitation.id() == invitationId && invitations.delete(invitationId)) {
                    audit.append(courseClass, note(AuditKind.INVITATION_REVOKED, invitation.recipient(), ""));
                }
            }
            return id;
        });
    }

    @ForAnyone
    public Optional<StaffInvitation> find(String secret) {
        return invitations.findBySecret(secret);
    }

    /// Adds the caller to the staff. Somebody who has this role or a higher one already leaves the invitation
    /// unused, so an owner can try the link.
    ///
    /// @return the class; empty if the invitation is not valid
    @ForInstructors
    public Optional<ClassId> accept(String secret) {
        Person caller = current.require();
        return Objects.requireNonNull(transactions.execute(_ -> lock(secret).map(invitation -> {
            var role = staff.findRole(invitation.classId(), caller.id());
            if (role.filter(held -> held.compareTo(invitation.role()) <= 0).isEmpty()) {
                join(invitation, caller);
            }
            return invitation.classId();
        })));
    }

    /// Creates an instructor account and adds it to the staff.
    @ForAnyone
    public AcceptanceResult acceptWithNewAccount(String secret, String name, String password) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            var invitation = lock(secret);
            if (invitation.isEmpty()) {
                return new AcceptanceResult.InvalidInvitation();
            }
            return switch (accounts.create(name, password)) {
                case StaffAccounts.Result.Created(var admission) -> {
                    join(invitation.get(), admission.person());
                    yield new AcceptanceResult.Accepted(
                            admission, invitation.get().classId());
                }
                case StaffAccounts.Result.InvalidName(var reason) -> {
                    transaction.setRollbackOnly();
                    yield new AcceptanceResult.InvalidName(reason);
                }
                case StaffAccounts.Result.InvalidPassword(var reason) -> new AcceptanceResult.InvalidPassword(reason);
            };
        }));
    }

    /// Reads the invitation again once its course is locked, so that two people cannot both use it.
    private Optional<StaffInvitation> lock(String secret) {
        return invitations.findBySecret(secret).flatMap(invitation -> {
            audit.lock(courses.courseOf(invitation.classId()));
            return invitations.findBySecret(secret);
        });
    }

    private void join(StaffInvitation invitation, Person member) {
        invitations.delete(invitation.id());
        staff.setRole(invitation.classId(), member.id(), invitation.role());
        if (invitation.role() != StaffRole.ASSISTANT) {
            courses.ensureCourse(member.id(), clock.instant());
        }
        String role = invitation.role().label() + ", invited as " + invitation.recipient();
        audit.append(
                courses.findClass(invitation.classId()).orElseThrow(),
                member,
                List.of(note(AuditKind.STAFF_JOINED, "", role)));
    }

    private static Audit.Note note(AuditKind kind, String before, String after) {
        return new Audit.Note(kind, AuditSubject.NONE, before, after, "");
    }
}
