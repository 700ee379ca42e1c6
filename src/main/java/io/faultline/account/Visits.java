package io.faultline.account;

import jakarta.servlet.http.HttpSession;
import jakarta.servlet.http.HttpSessionBindingEvent;
import jakarta.servlet.http.HttpSessionBindingListener;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Who is signed in where, so that a new secret ends what the old one opened. Pages that are open end with their
/// session. Each visit is also in [StoredSignIns], so that it survives a restart.
final class Visits {

    private static final Logger LOG = LoggerFactory.getLogger(Visits.class);

    private final Map<Visit, HttpSession> open = new ConcurrentHashMap<>();
    private final Executor elsewhere;
    private final StoredSignIns stored;
    private volatile boolean stopping;

    /// @param elsewhere a thread that holds no other session: ending one waits for whoever is busy in it
    Visits(Executor elsewhere, StoredSignIns stored) {
        this.stored = stored;
        this.elsewhere = elsewhere;
    }

    /// @param idleTimeout how long the visit can be resumed after the server has stopped
    Visit begin(PersonId person, Duration idleTimeout) {
        return new Visit(person, stored.add(person, idleTimeout), idleTimeout);
    }

    /// Returns who began the visit with this token, unless it has ended.
    Optional<PersonId> resume(String token) {
        return stored.redeem(token);
    }

    void extendStoredSignIns() {
        open.keySet().forEach(visit -> stored.extend(visit.token, visit.idleTimeout));
        stored.deleteExpired();
    }

    /// From now on, a session that ends leaves its stored sign-in behind.
    void keepStoredSignIns() {
        stopping = true;
    }

    /// Once the secret is written, if that is still to come.
    ///
    /// @param but the visit that goes on; empty to end all
    void end(PersonId person, Optional<Visit> but) {
        stored.deleteAll(person, but.map(Visit::token));
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            endNow(person, but);
            return;
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                endNow(person, but);
            }
        });
    }

    private void endNow(PersonId person, Optional<Visit> but) {
        open.forEach((visit, session) -> {
            if (visit.person.equals(person) && !but.equals(Optional.of(visit))) {
                elsewhere.execute(() -> end(session));
            }
        });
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

        private final PersonId person;
        private final String token;
        private final Duration idleTimeout;

        private Visit(PersonId person, String token, Duration idleTimeout) {
            this.person = person;
            this.token = token;
            this.idleTimeout = idleTimeout;
        }

        String token() {
            return token;
        }

        @Override
        public void valueBound(HttpSessionBindingEvent event) {
            open.put(this, event.getSession());
        }

        @Override
        public void valueUnbound(HttpSessionBindingEvent event) {
            open.remove(this);
            try {
                if (!stopping) {
                    stored.delete(token);
                }
            } catch (DataAccessException unavailable) {
                LOG.debug("A stored sign-in was not deleted; it expires by itself", unavailable);
            }
        }
    }
}
