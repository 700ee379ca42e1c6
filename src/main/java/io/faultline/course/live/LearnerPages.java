package io.faultline.course.live;

import io.faultline.account.person.PersonId;
import io.faultline.coordination.ChangeFeed;
import io.faultline.coordination.JobScheduler;
import io.faultline.workbench.model.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/// The pages that learners have open on this server. Opening one runs no query: once a second, [#refresh] reads
/// the inboxes of all new pages and of all learners for whom a change was reported, in one batch.
@Component
final class LearnerPages {

    private static final String TOPIC = "inbox";
    private static final String EVERYONE = "all";

    /// Picks up what nobody reports, such as a merge, an archived class or an expired announcement.
    private static final Duration FULL_REFRESH = Duration.ofMinutes(1);

    /// How long a page counts as online while it connects or reconnects.
    private static final Duration GRACE = Duration.ofSeconds(15);

    private static final class OpenPage {
        final PersonId learner;
        final BooleanSupplier connected;
        final Consumer<LearnerInbox> listener;
        volatile Instant connectedAt;

        OpenPage(PersonId learner, BooleanSupplier connected, Consumer<LearnerInbox> listener, Instant now) {
            this.learner = learner;
            this.connected = connected;
            this.listener = listener;
            this.connectedAt = now;
        }
    }

    private final InboxRepository inboxes;
    private final ServerPresenceTable presence;
    private final ChangeFeed feed;
    private final InstantSource clock;
    private final Set<OpenPage> pages = ConcurrentHashMap.newKeySet();
    private final Set<PersonId> stale = ConcurrentHashMap.newKeySet();
    private volatile Set<PersonId> online = Set.of();
    private Instant fullRefreshAt;

    LearnerPages(
            InboxRepository inboxes,
            ServerPresenceTable presence,
            ChangeFeed feed,
            JobScheduler scheduler,
            InstantSource clock) {
        this.inboxes = inboxes;
        this.presence = presence;
        this.feed = feed;
        this.clock = clock;
        this.fullRefreshAt = clock.instant();
        feed.subscribe(TOPIC, new ChangeFeed.Listener() {
            @Override
            public void changed(String key) {
                markStale(key);
            }

            @Override
            public void catchUp() {
                markStale(EVERYONE);
            }
        });
        scheduler.repeat("LearnerPages", Duration.ZERO, Duration.ofSeconds(1), this::refresh);
    }

    Subscription open(PersonId learner, BooleanSupplier connected, Consumer<LearnerInbox> listener) {
        var page = new OpenPage(learner, connected, listener, clock.instant());
        pages.add(page);
        stale.add(learner);
        return () -> pages.remove(page);
    }

    /// Reports a committed change to all servers: of one learner's inbox, or without a learner of any inbox.
    void reportChange(Optional<PersonId> learner) {
        String key = learner.map(id -> String.valueOf(id.value())).orElse(EVERYONE);
        markStale(key);
        feed.publish(TOPIC, key);
    }

    private void markStale(String key) {
        if (key.equals(EVERYONE)) {
            pages.forEach(page -> stale.add(page.learner));
        } else {
            stale.add(new PersonId(Long.parseLong(key)));
        }
    }

    /// Returns the learners who have a page open on any server.
    Set<PersonId> findOnline() {
        Set<PersonId> all = new HashSet<>(online);
        all.addAll(presence.findOnOtherServers());
        return all;
    }

    synchronized void refresh() {
        Instant now = clock.instant();
        Instant cutoff = now.minus(GRACE);
        Set<PersonId> connected = new HashSet<>();
        for (OpenPage page : pages) {
            if (page.connected.getAsBoolean()) {
                page.connectedAt = now;
            }
            if (page.connectedAt.isAfter(cutoff)) {
                connected.add(page.learner);
            }
        }
        online = connected;
        if (Duration.between(fullRefreshAt, now).abs().compareTo(FULL_REFRESH) >= 0) {
            fullRefreshAt = now;
            markStale(EVERYONE);
        }
        if (!stale.isEmpty()) {
            deliver();
        }
        presence.publish(connected, now);
    }

    private void deliver() {
        // Removed before the query, so that a change during the query is read again.
        Set<PersonId> due = Set.copyOf(stale);
        stale.removeAll(due);
        var affected = pages.stream().filter(page -> due.contains(page.learner)).toList();
        try {
            var found = inboxes.findInboxes(
                    affected.stream().map(page -> page.learner).distinct().toList());
            affected.forEach(page -> page.listener.accept(found.getOrDefault(page.learner, LearnerInbox.EMPTY)));
        } catch (RuntimeException failure) {
            stale.addAll(due);
            throw failure;
        }
    }
}
