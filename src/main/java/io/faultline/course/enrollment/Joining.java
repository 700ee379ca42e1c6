package io.faultline.course.enrollment;

import io.faultline.account.Accounts;
import io.faultline.account.Admission;
import io.faultline.account.EnrolResult;
import io.faultline.account.Guesses;
import io.faultline.account.RosterAccounts;
import io.faultline.account.SignInResult;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.credentials.SignInCode;
import io.faultline.account.person.Person;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Audit.Note;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditTerms;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.FirstSignInResult;
import io.faultline.course.classes.JoinCode;
import io.faultline.course.classes.JoinResult;
import io.faultline.course.exams.SignInQueue;
import io.faultline.course.membership.LearnerWork;
import io.faultline.course.membership.RosterTable;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.EnrolmentTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// The learner's way in: the first time with a class code and a name or with a personal sign-in code, later with
/// the class code, the name and the return key.
/// Bad input comes back as a value that a screen can put into words.
@Service
public class Joining {

    private static final String REMOVED = "You have been removed from this class. Contact your instructor.";
    private static final String INVALID_CODE = "This sign-in code is incorrect, or has been used or replaced. If you "
            + "used it, sign in with your recovery phrase. Otherwise, ask your instructor for a new code.";

    private final CourseTables tables;
    private final EnrolmentTable enrollments;
    private final RosterTable roster;
    private final RosterAccounts codes;
    private final Accounts accounts;
    private final Guesses guesses;
    private final Audit audit;
    private final TransactionOperations transactions;
    private final InstantSource clock;
    private final Optional<SignInQueue> queue;

    Joining(
            CourseTables tables,
            EnrolmentTable enrollments,
            RosterTable roster,
            RosterAccounts codes,
            Accounts accounts,
            Guesses guesses,
            Audit audit,
            TransactionOperations transactions,
            InstantSource clock,
            Optional<SignInQueue> queue) {
        this.queue = queue;
        this.tables = tables;
        this.enrollments = enrollments;
        this.roster = roster;
        this.codes = codes;
        this.accounts = accounts;
        this.guesses = guesses;
        this.audit = audit;
        this.transactions = transactions;
        this.clock = clock;
    }

    @ForAnyone
    public JoinResult join(String typedCode, String name, String address) {
        var from = Guesses.Target.address(address);
        var wait = guesses.begin(from);
        if (wait.isPresent()) {
            return new JoinResult.TooSoon(wait.getAsInt());
        }
        var found = classBy(typedCode);
        if (found.isEmpty()) {
            return new JoinResult.UnknownCode();
        }
        guesses.right(from);
        return queued(found.get(), true, () -> join(found.get(), name));
    }

    /// Signs in a learner who has joined before. An unknown code reads as any other wrong guess.
    @ForAnyone
    public SignInResult comeBack(String typedCode, String name, String typedKey, String address) {
        var from = Guesses.Target.address(address);
        var wait = guesses.begin(from);
        if (wait.isPresent()) {
            return new SignInResult.TooSoon(wait.getAsInt());
        }
        var found = classBy(typedCode);
        if (found.isEmpty()) {
            return new SignInResult.WrongNameOrSecret();
        }
        guesses.right(from);
        SignInResult result = queued(
                found.get(), false, () -> accounts.signInLearner(found.get().scope(), name, typedKey, address));
        return result instanceof SignInResult.SignedIn(var admission)
                        && !enrollments.maySignIn(
                                found.get().id(), admission.person().id())
                ? new SignInResult.Unreadable(REMOVED)
                : result;
    }

    /// Checks a one-time sign-in code and offers a recovery phrase. Nothing changes before [#confirmPhrase].
    @ForAnyone
    public FirstSignInResult firstSignIn(String typedCode, String address) {
        Optional<SignInCode> code = SignInCode.parse(typedCode);
        if (code.isEmpty()) {
            return new FirstSignInResult.Refused(
                    "A sign-in code has 16 letters and digits in four groups. " + "It never contains 0, 1, I, L or O.");
        }
        var from = Guesses.Target.address(address);
        var wait = guesses.begin(from);
        if (wait.isPresent()) {
            return new FirstSignInResult.TooSoon(wait.getAsInt());
        }
        Optional<Person> learner = codes.findByCode(code.get());
        if (learner.isEmpty()) {
            return new FirstSignInResult.Refused(INVALID_CODE);
        }
        guesses.right(from);
        Optional<CourseClass> into = classToEnter(learner.get());
        if (into.isEmpty()) {
            return new FirstSignInResult.Refused("You no longer have access to this class. Contact your instructor.");
        }
        LearnerWork work = roster.countWork(learner.get().id());
        boolean hasAttempts = work.assignmentAttempts() + work.practiceAttempts() > 0;
        return new FirstSignInResult.Accepted(learner.get(), code.get(), codes.drawPhrase(), into.get(), hasAttempts);
    }

    /// Uses up the sign-in code and stores the offered phrase. Returns nothing if the code has been used or
    /// replaced since the offer, or the learner has been removed.
    @ForAnyone
    public Optional<Admission> confirmPhrase(FirstSignInResult.Accepted offer) {
        return codes.findByCode(offer.code())
                .flatMap(this::classToEnter)
                .flatMap(into -> queued(into, false, () -> codes.redeem(offer.code(), offer.phrase())));
    }

    /// Returns whether a learner who was just shown a phrase may still enter. That page can stay open while the
    /// instructor removes the learner or issues a new code.
    @ForAnyone
    public boolean mayStillEnter(Admission admission) {
        return classToEnter(admission.person()).isPresent() && codes.isStillValid(admission);
    }

    private Optional<CourseClass> classToEnter(Person learner) {
        return tables.classesWith(learner.id()).stream()
                .filter(one -> enrollments.maySignIn(one.id(), learner.id()))
                .findFirst();
    }

    private JoinResult join(CourseClass into, String name) {
        return refusal(into).orElseGet(() -> {
            try {
                return enrolOrRollBack(into, name);
            } catch (PessimisticLockingFailureException deadlock) {
                // A roster import holds the lock of the course and adds the same name.
                return enrolOrRollBack(into, name);
            }
        });
    }

    private Optional<JoinResult> refusal(CourseClass into) {
        if (!into.isOpen()) {
            return Optional.of(new JoinResult.ClassClosed(into.name()));
        }
        if (into.rosterOnly()) {
            return Optional.of(new JoinResult.RosterOnly());
        }
        return tables.memberCount(into.id()) >= CourseClass.MOST_MEMBERS
                ? Optional.of(new JoinResult.ClassFull(CourseClass.MOST_MEMBERS))
                : Optional.empty();
    }

    private JoinResult enrolOrRollBack(CourseClass into, String name) {
        return Objects.requireNonNull(transactions.execute(transaction -> {
            JoinResult result = enrol(into, name);
            if (!(result instanceof JoinResult.Joined)) {
                transaction.setRollbackOnly();
            }
            return result;
        }));
    }

    private JoinResult enrol(CourseClass into, String name) {
        return switch (accounts.enrol(into.scope(), name)) {
            case EnrolResult.Enrolled(var admission, var key) -> {
                // Locked only now, so that a whole class does not wait while one phrase is hashed.
                audit.lock(into.course());
                Optional<JoinResult> refusal = tables.findClass(into.id())
                        .map(this::refusal)
                        .orElseGet(() -> Optional.of(new JoinResult.UnknownCode()));
                if (refusal.isPresent()) {
                    yield refusal.get();
                }
                var learner = admission.person();
                tables.enrol(into.id(), learner.id(), clock.instant());
                var joined = Note.ofIdentity(
                        AuditKind.LEARNER_JOINED, learner.id(), "", learner.name(), AuditTerms.ofNames(learner.name()));
                audit.append(into, learner, List.of(joined));
                yield new JoinResult.Joined(admission, key);
            }
            case EnrolResult.NameTaken _ -> new JoinResult.NameTaken();
            case EnrolResult.BadName(var reason) -> new JoinResult.BadName(reason);
        };
    }

    private Optional<CourseClass> classBy(String typedCode) {
        return JoinCode.read(typedCode).flatMap(tables::classBy);
    }

    private <T> T queued(CourseClass into, boolean newAccount, Supplier<T> signIn) {
        return queue.isPresent() ? queue.get().run(into.id(), newAccount, signIn) : signIn.get();
    }
}
