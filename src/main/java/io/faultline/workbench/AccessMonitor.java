package io.faultline.workbench;

import io.faultline.account.person.PersonId;
import io.faultline.lab.Mode;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.model.AttemptAccess;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.Subscription;
import io.faultline.workbench.model.Wall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// Applies the [AttemptPolicy] to the attempts in memory and to open pages. It reads the database for all of them
/// at once, so a change that was made on another server arrives with the next [#refresh].
final class AccessMonitor {

    private static final String OUTAGE =
            "The exam is paused because the server cannot reach its database. You lose no time while the"
                    + " database is down.";

    private final AttemptPolicy policy;
    private final Wall wall;
    private final Map<Consumer<Restrictions>, PersonId> listeners = new ConcurrentHashMap<>();

    AccessMonitor(AttemptPolicy policy, Wall wall) {
        this.policy = policy;
        this.wall = wall;
    }

    AttemptPolicy policy() {
        return policy;
    }

    Subscription watch(PersonId person, Consumer<Restrictions> listener) {
        listeners.put(listener, person);
        return () -> listeners.remove(listener);
    }

    /// Returns the attempts whose time is up. Synchronized, so that an older answer never replaces a newer one.
    synchronized List<AttemptId> refresh(List<LiveAttempt> attempts) {
        var access = policy.accessTo(attempts.stream().map(LiveAttempt::opening).toList());
        List<AttemptId> expired = new ArrayList<>();
        for (LiveAttempt attempt : attempts) {
            AttemptId id = attempt.opening().id();
            AttemptAccess next = access.getOrDefault(id, AttemptAccess.UNRESTRICTED);
            apply(attempt, next);
            if (next.state() == AttemptAccess.State.TIME_UP) {
                expired.add(id);
            }
        }
        var watching = new HashMap<>(listeners);
        var restrictions = policy.restrictionsOf(new HashSet<>(watching.values()));
        watching.forEach((listener, person) -> listener.accept(restrictions.getOrDefault(person, Restrictions.NONE)));
        return expired;
    }

    /// Pauses the exams that have a deadline until the next [#refresh]. Their time is not running either.
    synchronized void pauseExams(List<LiveAttempt> attempts) {
        for (LiveAttempt attempt : attempts) {
            AttemptAccess access = attempt.presence().gate().current();
            if (attempt.opening().mode() == Mode.EXAM && access.endsAt().isPresent()) {
                apply(attempt, AttemptAccess.paused(OUTAGE, access.remaining(wall.instant())));
            }
        }
    }

    /// Gives an attempt priority if it is a running, assigned exam.
    void prioritize(LiveAttempt attempt) {
        Opening opening = attempt.opening();
        if (opening.mode() == Mode.EXAM
                && policy.restrictionsOf(opening.owner()).openExams().stream()
                        .anyMatch(exam -> exam.attempt().equals(opening.id()))) {
            attempt.presence().markAsExam();
        }
    }

    static void apply(LiveAttempt attempt, AttemptAccess access) {
        if (attempt.presence().gate().set(access)) {
            attempt.stir();
        }
    }
}
