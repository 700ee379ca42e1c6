package io.faultline.course.live;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.account.person.PersonId;
import io.faultline.workbench.model.Subscription;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/// Gives the caller their own [LearnerInbox]. It is empty for anybody who is not enrolled in an active class.
@Service
public class LearnerInboxes {

    private final InboxRepository inboxes;
    private final LearnerPages pages;
    private final CurrentPerson current;
    private final JdbcClient sql;
    private final TransactionTemplate transactions;
    private final InstantSource clock;

    LearnerInboxes(
            InboxRepository inboxes,
            LearnerPages pages,
            CurrentPerson current,
            JdbcClient sql,
            TransactionTemplate transactions,
            InstantSource clock) {
        this.inboxes = inboxes;
        this.pages = pages;
        this.current = current;
        this.sql = sql;
        this.transactions = transactions;
        this.clock = clock;
    }

    /// Registers an open page, which makes the caller count as online. Both callbacks run on a shared thread and
    /// must not block.
    ///
    /// @param connected whether the browser is still connected
    /// @param listener receives the inbox within a second, and again whenever it may have changed
    @ForSignedIn
    public Subscription watch(BooleanSupplier connected, Consumer<LearnerInbox> listener) {
        return pages.open(current.require().id(), connected, listener);
    }

    @ForSignedIn
    public LearnerInbox find() {
        return inboxes.findInbox(current.require().id());
    }

    /// Marks an announcement as read, if it is an unread one of the caller.
    @ForSignedIn
    public void markRead(long announcement) {
        PersonId learner = current.require().id();
        transactions.executeWithoutResult(_ -> {
            if (inboxes.lockEnrollment(learner).isPresent()
                    && inboxes.findInbox(learner).unread().stream().anyMatch(one -> one.id() == announcement)) {
                sql.sql("insert into announcement_read (announcement_id, learner_id, read_at) values (?, ?, ?)")
                        .params(announcement, learner.value(), clock.instant().atOffset(ZoneOffset.UTC))
                        .update();
            }
        });
        pages.reportChange(Optional.of(learner));
    }
}
