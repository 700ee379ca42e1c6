package io.faultline.workbench;

import io.faultline.account.Accounts;
import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForInstructors;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.access.Oversight;
import io.faultline.account.person.Person;
import io.faultline.account.person.PersonId;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.AttemptRow;
import io.faultline.workbench.model.AttemptTry;
import io.faultline.workbench.model.Beginning;
import io.faultline.workbench.model.Closed;
import io.faultline.workbench.model.CommandLine;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Purpose;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Sitting;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import io.faultline.workbench.model.TrySummary;
import io.faultline.workbench.model.UndoPoint;
import io.faultline.workbench.replay.Run;
import io.faultline.workbench.sandbox.ImportedSandbox;
import io.faultline.workbench.sandbox.Prepared;
import io.faultline.workbench.sandbox.SandboxHistory;
import io.faultline.workbench.tries.TryChain;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Service;

/// Who may do what with which attempt. A learner has their own and no others; an instructor has their own, and
/// may look at those of the learners that they teach, except confidential sandboxes. What is not theirs is refused
/// as if it did not exist.
@Service
public class Workbench {
    public static final int MAX_GUEST_ATTEMPTS = 100;

    private static final Duration LATELY = Duration.ofDays(1);

    private final OpenAttempts attempts;
    private final Surroundings around;
    private final CurrentPerson current;
    private final Oversight oversight;
    private final Givens givens;
    private final Accounts accounts;
    private final Retries retries;
    private final TryReplays replays;
    private final Sandboxes sandboxes;
    private final AttemptPolicy policy;

    Workbench(
            OpenAttempts attempts,
            Surroundings around,
            CurrentPerson current,
            Oversight oversight,
            Givens givens,
            Accounts accounts,
            WorkGate gate) {
        this.givens = givens;
        this.attempts = attempts;
        this.around = around;
        this.current = current;
        this.oversight = oversight;
        this.accounts = accounts;
        this.replays = new TryReplays(attempts, around, gate);
        this.retries = new Retries(attempts, around, givens, replays::runRetry);
        this.sandboxes = new Sandboxes(attempts, around, gate);
        this.policy = attempts.monitor().policy();
    }

    /// Begins a new attempt for the caller, guided.
    ///
    /// @throws io.faultline.source.ProblemException when there is no such lab or blueprint
    @ForSignedIn
    public AttemptId open(Task task) {
        return open(task, Mode.GUIDED);
    }

    /// Begins a new attempt for the caller. Its variant is the one that everybody gets who is at the lab for
    /// that time: the first is the same for all, so that a class can talk about it. Its clock starts when the
    /// caller first watches it.
    ///
    /// @throws io.faultline.source.ProblemException when there is no such lab or blueprint
    @ForSignedIn
    public AttemptId open(Task task, Mode mode) {
        int before = task instanceof Task.OfLab(var lab)
                ? around.attempts().count(current.require().id(), lab)
                : 0;
        return open(task, Terms.of(mode, before + 1L));
    }

    /// Begins a new attempt for the caller on these terms.
    ///
    /// @throws io.faultline.source.ProblemException when there is no such lab or blueprint
    @ForSignedIn
    public AttemptId open(Task task, Terms terms) {
        return open(task, terms, _ -> {});
    }

    /// Begins a new attempt for the caller, and lets them assign it in the same transaction.
    ///
    /// @throws io.faultline.source.ProblemException if there is no such lab or blueprint, or the setup fails
    /// @throws RestrictedException if the attempt is then still not allowed, for example as practice of a withheld
    ///     lab
    @ForSignedIn
    public AttemptId open(Task task, Terms terms, Consumer<AttemptId> assign) {
        Beginning beginning = around.tasks().of(task, terms);
        PersonId owner = AttemptQuota.require(current.require(), task instanceof Task.FreeBench, around);
        Run run = around.replay().start(beginning);
        around.attempts().keepRevision(beginning, around.wall().instant());
        AttemptId id = around.journal().inTransaction(() -> {
            AttemptId added = around.attempts()
                    .add(owner, beginning, Optional.empty(), around.wall().instant());
            assign.accept(added);
            RestrictedException.throwIf(
                    policy.accessTo(around.attempts().find(added).orElseThrow()).refusal());
            return added;
        });
        attempts.find(id, Optional.of(run));
        return id;
    }

    /// Returns what exams keep from the caller; for a visitor who is not signed in, what they keep from guests.
    @ForAnyone
    public Restrictions restrictions() {
        return current.get().map(caller -> policy.restrictionsOf(caller.id())).orElseGet(policy::restrictionsOfGuests);
    }

    /// Passes the caller's restrictions to a listener about once a second, on a thread that it must not hold up.
    @ForSignedIn
    public Subscription watchRestrictions(Consumer<Restrictions> listener) {
        return attempts.monitor().watch(current.require().id(), listener);
    }

    /// Begins a free bench for the caller that has a past already. Its clock stands.
    ///
    /// @return completed with a [io.faultline.source.ProblemException] if it is invalid or takes too long
    @ForSignedIn
    public CompletableFuture<AttemptId> open(Prepared prepared) {
        PersonId owner = newSandboxOwner();
        return sandboxes.inBackground(owner, () -> sandboxes.open(owner, prepared), id -> id);
    }

    AttemptId openEmpty(String title, String blueprint) {
        return sandboxes.openEmpty(newSandboxOwner(), title, blueprint);
    }

    /// Opens a blueprint as a sandbox for the caller, after running its script.
    ///
    /// @return completed with a [io.faultline.source.ProblemException] if the file cannot be used
    @ForSignedIn
    public CompletableFuture<ImportedSandbox> openFile(String name, String text) {
        PersonId owner = newSandboxOwner();
        return sandboxes.inBackground(owner, () -> sandboxes.open(owner, name, text), ImportedSandbox::id);
    }

    /// Opens an imported environment as a sandbox that only the caller can see. One is opened at a time.
    ///
    /// @return completed with a [io.faultline.source.ProblemException] if it is invalid or too large, or takes more
    ///     than a minute; its message may quote the blueprint, so it must not be logged
    @ForSignedIn
    public CompletableFuture<AttemptId> openLarge(Prepared prepared) {
        PersonId owner = newSandboxOwner();
        return sandboxes.inBackground(owner, () -> sandboxes.openLarge(owner, prepared), id -> id);
    }

    /// Deletes sandboxes of the caller with all their tries and continuations. Pages that show them are closed.
    /// Unknown IDs, labs and the attempts of others are skipped alike.
    ///
    /// @return those of the given IDs that were deleted
    @ForSignedIn
    public Set<AttemptId> deleteSandboxes(Collection<AttemptId> ids) {
        return sandboxes.delete(current.require().id(), ids);
    }

    /// Returns a source of the file for `simulate` that holds a sandbox's blueprint and its commands so far.
    @ForSignedIn
    public Supplier<String> sandboxFile(AttemptId id) {
        Supplier<SandboxHistory> history = sandboxHistory(id);
        return () -> history.get().toScriptFile();
    }

    /// Returns a source of what is stored of a sandbox so far, for use on any thread.
    @ForSignedIn
    public Supplier<SandboxHistory> sandboxHistory(AttemptId id) {
        Opening opening = mayBeSeen(id);
        if (opening.task() instanceof Task.OfLab) {
            throw notYours();
        }
        return () -> sandboxes.history(opening);
    }

    /// Returns the visible tries of an attempt in order. The last one counts.
    @ForSignedIn
    public List<AttemptTry> tries(AttemptId id) {
        return storedTries(id).visible();
    }

    /// Returns all tries of an attempt, including those that Undo has hidden.
    @ForSignedIn
    public TryChain storedTries(AttemptId id) {
        return around.attempts().retries().chainOf(mayBeSeen(id).id());
    }

    /// Returns the checks that an instructor has excluded from the grade of an assigned attempt.
    @ForSignedIn
    public Set<String> excludedChecks(AttemptId id) {
        return givens.findExcludedChecks(currentTry(mayBeSeen(id)));
    }

    /// Returns whether the caller has Undo in this try.
    @ForSignedIn
    public boolean hasUndo(AttemptId id) {
        Opening opening = mayBeSeen(id);
        return opening.owner().equals(current.require().id()) && retries.rules().hasUndo(opening);
    }

    /// Returns the caller's current try to an undo point. A new try takes its place; answers and hints carry over.
    ///
    /// @param target empty for the moment before the last command or wait that changed something
    /// @return completed like the result of [#retry]
    @ForSignedIn
    public CompletableFuture<AttemptId> undo(AttemptId id, Optional<UndoPoint> target) {
        return retries.undo(requireRetryable(id), target);
    }

    /// Returns whether the caller may start a new try from this one.
    @ForSignedIn
    public boolean canRetry(AttemptId id) {
        Opening opening = mayBeSeen(id);
        return opening.owner().equals(current.require().id())
                && practiceRefusal(opening).isEmpty()
                && retries.rules()
                        .retryRefusal(around.attempts().retries().chainOf(id))
                        .isEmpty();
    }

    /// Starts a new try from a point of any try of the caller's. It replaces the current try, whose answers and
    /// hints carry over.
    ///
    /// @return completed once it is stored, or with a [io.faultline.workbench.model.RetryRefusedException]
    @ForSignedIn
    public CompletableFuture<AttemptId> retry(AttemptId id, RetryPoint point) {
        return retries.start(requireRetryable(id), point);
    }

    private Opening requireRetryable(AttemptId id) {
        Opening source = mayBeSeen(id);
        if (!source.owner().equals(current.require().id())) {
            throw notYours();
        }
        RestrictedException.throwIf(practiceRefusal(source));
        return source;
    }

    /// Measures downtime, data loss and moves in a try of an attempt that has several.
    ///
    /// @return completed with nothing if the try cannot be replayed
    @ForSignedIn
    public CompletableFuture<Optional<TrySummary>> summarize(AttemptId id) {
        if (tries(id).size() < 2) {
            throw notYours();
        }
        return replays.summarize(current.require().id(), id);
    }

    /// Comes back to an attempt, or looks at one.
    ///
    /// @throws AccessDeniedException when it is not the caller's to see, or not there
    @ForSignedIn
    public Attempt enter(AttemptId id) {
        Opening opening = mayBeSeen(id);
        Optional<String> otherOwner = opening.owner().equals(current.require().id())
                ? Optional.empty()
                : Optional.of(
                        accounts.people(List.of(opening.owner())).getFirst().name());
        Optional<LiveAttempt> live = attempts.find(id);
        Optional<Closed> closed = live.isPresent()
                ? Optional.empty()
                : Optional.of(around.attempts()
                        .find(id)
                        .filter(stored -> stored.closure().isPresent()) // otherwise it is being deleted
                        .map(this::closed)
                        .orElseThrow(Workbench::notYours));
        String title = givens.findTitle(currentTry(opening)).orElse(opening.title());
        return new Attempt(
                attempts, opening, live.map(LiveAttempt::beginning), closed, otherOwner, purpose(opening), title);
    }

    /// The caller's own attempts, the one last seen first.
    @ForSignedIn
    public List<AttemptRow> mine() {
        return rows(around.attempts().of(current.require().id()));
    }

    /// Returns whether a person has started a scenario assignment and can still work on it.
    @ForAnyone
    public boolean isWorkingOnScenario(PersonId person) {
        return around.attempts().of(person).stream()
                .filter(opening -> opening.task() instanceof Task.OfLab(var lab) && DecisionLab.is(lab))
                .filter(opening ->
                        opening.handedIn().isEmpty() && opening.closure().isEmpty() && !opening.replaced())
                .anyMatch(opening -> policy.accessTo(opening).refusal().isEmpty());
    }

    /// Which of these people is in which attempt, or was within the last day; those who are there now come first.
    @ForInstructors
    public List<Sitting> sittings(Collection<PersonId> owners) {
        Person caller = current.require();
        List<Opening> lately =
                around.attempts().seenSince(owners, around.wall().instant().minus(LATELY));
        Set<PersonId> seen = oversight.seenBy(
                caller, lately.stream().map(Opening::owner).distinct().toList());
        List<AttemptRow> rows = rows(lately.stream()
                .filter(opening -> seen.contains(opening.owner()) && !opening.isConfidential())
                .toList());
        Map<PersonId, Person> people =
                accounts.people(rows.stream().map(AttemptRow::owner).distinct().toList()).stream()
                        .collect(Collectors.toMap(Person::id, Function.identity()));
        return rows.stream()
                .filter(row -> people.containsKey(row.owner()))
                .map(row -> new Sitting(people.getOrDefault(row.owner(), caller), row))
                .sorted((a, b) ->
                        Boolean.compare(b.attempt().present(), a.attempt().present()))
                .toList();
    }

    /// Begins a new attempt that does what a closed one did, as the simulator does it now, and goes on from there.
    @ForSignedIn
    public AttemptId goOnFrom(AttemptId closed) {
        Opening opening = mayBeSeen(closed);
        if (!opening.owner().equals(current.require().id()) || opening.closure().isEmpty()) {
            throw notYours();
        }
        RestrictedException.throwIf(practiceRefusal(opening));
        return Continuation.of(opening, around);
    }

    /// A finished practice attempt can be visible while its lab is withheld, but nothing may start from it.
    private Optional<String> practiceRefusal(Opening opening) {
        return restrictions().ofPractice(opening.task()).filter(_ -> purpose(opening) == Purpose.PRACTICE);
    }

    PersonId newSandboxOwner() {
        RestrictedException.throwIf(restrictions().sandbox());
        return AttemptQuota.require(current.require(), true, around);
    }

    private Opening mayBeSeen(AttemptId id) {
        Person caller = current.require();
        Opening found = around.attempts()
                .find(id)
                .filter(opening -> opening.owner().equals(caller.id())
                        || (!opening.isConfidential() && oversight.mayLookAt(caller, opening.owner())))
                .orElseThrow(Workbench::notYours);
        if (found.owner().equals(caller.id())) {
            AttemptAccess access =
                    policy.accessTo(around.attempts().find(currentTry(found)).orElse(found));
            if (access.state() == AttemptAccess.State.WITHHELD) {
                throw new RestrictedException(access.reason(), found.handedIn());
            }
        }
        return found;
    }

    private AttemptId currentTry(Opening opening) {
        return opening.replaced()
                ? around.attempts().retries().chainOf(opening.id()).current()
                : opening.id();
    }

    private Closed closed(Opening opening) {
        List<CommandLine> lines = around.lines().lines(opening.id()).stream()
                .map(line -> new CommandLine((int) line.seq(), line.at(), line.text(), false))
                .toList();
        Opening.Closure closure = opening.closure().orElseThrow();
        return new Closed(closure.at(), closure.why(), around.attempts().keepsake(opening.id()), lines);
    }

    private Purpose purpose(Opening opening) {
        AttemptId id = currentTry(opening);
        if (givens.of(List.of(id)).isEmpty()) {
            return Purpose.PRACTICE;
        }
        if (givens.isWithheld(id)) {
            return Purpose.WITHHELD;
        }
        if (givens.isUngraded(id)) {
            return Purpose.ASSIGNED_PRACTICE;
        }
        return givens.isReleased(id) ? Purpose.GIVEN : Purpose.UNRELEASED;
    }

    private List<AttemptRow> rows(List<Opening> openings) {
        List<AttemptId> ids = openings.stream().map(Opening::id).toList();
        Set<AttemptId> given = givens.of(ids);
        Set<AttemptId> present = attempts.ownersSince(ids).keySet();
        return openings.stream()
                .map(opening -> row(opening, present.contains(opening.id()), given.contains(opening.id())))
                .toList();
    }

    private static AttemptRow row(Opening opening, boolean present, boolean given) {
        return new AttemptRow(
                opening.id(),
                opening.owner(),
                opening.task(),
                opening.title(),
                opening.openedAt(),
                opening.lastSeenAt(),
                present,
                opening.closure().map(Opening.Closure::why),
                opening.mode(),
                opening.handedIn(),
                given);
    }

    private static AccessDeniedException notYours() {
        return new AccessDeniedException("The attempt was not found, or you do not have access to it.");
    }
}
