package io.faultline.account;

import io.faultline.account.StoredSignIns.SignIn;
import io.faultline.account.person.PersonId;
import io.faultline.coordination.ChangeFeed;
import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// The signed-in sessions of this server. Each has a row in [StoredSignIns] and ends, with its open pages, when
/// that row is deleted or replaced by any server or process. A database that cannot be read ends none.
final class Visits {

    private static final Logger LOG = LoggerFactory.getLogger(Visits.class);

    /// The key of a notification is a person ID.
    private static final String TOPIC = "sign-in";

    /// How long the session of a deleted guest has to sign in to the account that received the guest's work.
    private static final Duration TIME_TO_SWITCH = Duration.ofSeconds(30);

    private final Map<Visit, HttpSession> open = new ConcurrentHashMap<>();
    private final PendingWrites pending = new PendingWrites();
    private final Executor elsewhere;
    private final StoredSignIns stored;
    private final AccountTransactions transactions;
    private final ChangeFeed feed;
    private volatile boolean stopping;

    private Visits(Executor elsewhere, StoredSignIns stored, AccountTransactions transactions, ChangeFeed feed) {
        this.stored = stored;
        this.elsewhere = elsewhere;
        this.transactions = transactions;
        this.feed = feed;
    }

    /// @param elsewhere a thread that holds no other session: ending one waits for whoever is busy in it
    static Visits following(
            ChangeFeed feed, Executor elsewhere, StoredSignIns stored, AccountTransactions transactions) {
        var visits = new Visits(elsewhere, stored, transactions, feed);
        feed.subscribe(TOPIC, new ChangeFeed.Listener() {
            @Override
            public void changed(String key) {
                var person = new PersonId(Long.parseLong(key));
                visits.checkElsewhere(visit -> visit.belongsTo(person));
            }

            @Override
            public void catchUp() {
                visits.checkElsewhere(_ -> true);
            }
        });
        return visits;
    }

    /// Begins a visit, unless the person's sessions have been ended since the admission.
    ///
    /// @param resumed the sign-in that this one continues
    /// @param previousToken what the browser holds until it receives the new token
    /// @param idleTimeout how long the visit can be resumed after the server has stopped
    Optional<Visit> begin(
            Admission admission, Optional<SignIn> resumed, Optional<String> previousToken, Duration idleTimeout) {
        String token = StoredSignIns.newToken();
        String browser = resumed.map(SignIn::browser).orElseGet(StoredSignIns::newToken);
        return stored.add(token, browser, admission, idleTimeout)
                ? Optional.of(
                        new Visit(new SignIn(admission.person().id(), browser), token, previousToken, idleTimeout))
                : Optional.empty();
    }

    /// Returns the sign-in with this token, unless it has ended.
    Optional<SignIn> find(String token) {
        pending.runAll();
        return stored.find(token);
    }

    /// Replaces the previous token once the browser shows the new one. Doing so earlier would sign out a
    /// browser whose response was lost, or whose abandoned request is served by a server that was frozen.
    ///
    /// @param alsoOnce another write that waits for the same proof
    void confirm(Visit visit, String shownToken, Runnable alsoOnce) {
        if (visit.token.equals(shownToken) && visit.confirmed.compareAndSet(false, true)) {
            visit.previousToken.ifPresent(previous -> pending.add(() -> stored.markReplaced(previous)));
            pending.add(alsoOnce);
        }
    }

    /// Completes pending writes, and ends the sessions whose sign-in has ended without a notification.
    void synchronize() {
        pending.runAll();
        check(_ -> true);
    }

    void completePendingWrites() {
        pending.runAll();
    }

    void extendStoredSignIns() {
        open.keySet().stream()
                .collect(Collectors.groupingBy(visit -> visit.idleTimeout))
                .forEach((timeout, visits) -> transactions.run(() -> stored.extend(tokens(visits), timeout)));
        stored.deleteExpired();
    }

    /// From now on, a session that ends leaves its stored sign-in behind.
    void keepStoredSignIns() {
        stopping = true;
    }

    /// Ends the sessions that this browser has left behind on any server. The caller ends its own.
    ///
    /// @param also another write that must outlast a database outage
    void signOut(Optional<Visit> caller, Runnable also) {
        caller.ifPresent(visit -> {
            pending.runOrAdd(() -> {
                stored.deleteAllOf(visit.signIn);
                publish(visit.signIn.person());
            });
            endNow(other -> other.signIn.equals(visit.signIn) && !other.equals(visit));
        });
        pending.runOrAdd(also);
    }

    /// Ends a person's sessions on all servers when the transaction commits.
    ///
    /// @param but the visit that goes on; empty to end all
    void end(PersonId person, Optional<Visit> but) {
        transactions.run(() -> {
            stored.revoke(person, but.map(Visit::token));
            publish(person);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                    endNow(visit -> visit.belongsTo(person) && !but.equals(Optional.of(visit)));
                }
            });
        });
    }

    private void publish(PersonId person) {
        feed.publish(TOPIC, Long.toString(person.value()));
    }

    private void checkElsewhere(Predicate<Visit> which) {
        elsewhere.execute(() -> {
            try {
                check(which);
            } catch (DataAccessException unavailable) {
                LOG.debug("Sign-ins were not checked; the periodic check will do it", unavailable);
            }
        });
    }

    private void check(Predicate<Visit> which) {
        Set<String> ended =
                stored.endedAmong(tokens(open.keySet().stream().filter(which).toList()));
        endNow(visit -> ended.contains(visit.token) && !visit.isSwitchingAccount());
    }

    private void endNow(Predicate<Visit> which) {
        open.forEach((visit, session) -> {
            if (which.test(visit)) {
                elsewhere.execute(() -> end(session));
            }
        });
    }

    private static List<String> tokens(List<Visit> visits) {
        return visits.stream().map(Visit::token).toList();
    }

    private static void end(HttpSession session) {
        try {
            session.invalidate();
        } catch (IllegalStateException alreadyEnded) {
            // which is what was wanted
        }
    }

    /// One signed-in session. It lies in the session, and so hears from the server when that begins and ends.
    final class Visit implements HttpSessionBindingListener {

        private final SignIn signIn;
        private final String token;
        private final Optional<String> previousToken;
        private final Duration idleTimeout;
        private final AtomicBoolean confirmed = new AtomicBoolean();
        private volatile long switchDeadline = System.nanoTime();

        private Visit(SignIn signIn, String token, Optional<String> previousToken, Duration idleTimeout) {
            this.signIn = signIn;
            this.token = token;
            this.previousToken = previousToken;
            this.idleTimeout = idleTimeout;
        }

        String token() {
            return token;
        }

        boolean belongsTo(PersonId person) {
            return signIn.person().equals(person);
        }

        /// Keeps the session open for a moment although its row is about to be deleted.
        void beginSwitchingAccount() {
            switchDeadline = System.nanoTime() + TIME_TO_SWITCH.toNanos();
        }

        private boolean isSwitchingAccount() {
            return switchDeadline - System.nanoTime() > 0;
        }

        @Override
        public void valueBound(HttpSessionBindingEvent event) {
            open.put(this, event.getSession());
        }

        @Override
        public void valueUnbound(HttpSessionBindingEvent event) {
            open.remove(this);
            if (!stopping) {
                pending.runOrAdd(() -> stored.deleteUnlessReplaced(token));
            }
        }
    }
}
