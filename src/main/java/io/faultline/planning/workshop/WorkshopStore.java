package io.faultline.planning.workshop;

import io.faultline.advisor.ProductLimits;
import io.faultline.coordination.ChangeFeed;
import io.faultline.planning.workshop.WorkshopRepository.Header;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import io.faultline.workbench.model.RestrictedException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/// What the workshop services share: the tables, changes under a workshop's lock, and the inputs of recent
/// workshops.
@Component
final class WorkshopStore {

    private final WorkshopRepository workshops;
    private final ParticipantRepository participants;
    private final AnswerRepository answers;
    private final TransactionOperations transactions;
    private final WorkshopChanges changes;
    private final InstantSource clock;
    private final Workbench workbench;
    private final Advisors advisors;
    private final ServerPolicy policy;
    private final WorkshopInputsCache inputs;

    WorkshopStore(
            JdbcClient sql,
            TransactionOperations transactions,
            WorkshopChanges changes,
            ChangeFeed feed,
            InstantSource clock,
            Workbench workbench,
            Advisors advisors,
            ServerPolicy policy) {
        this.policy = policy;
        this.advisors = advisors;
        this.workbench = workbench;
        this.workshops = new WorkshopRepository(sql);
        this.participants = new ParticipantRepository(sql);
        this.answers = new AnswerRepository(sql);
        this.transactions = transactions;
        this.changes = changes;
        this.clock = clock;
        inputs = new WorkshopInputsCache(workshops, answers, changes);
        feed.subscribe(WorkshopChanges.TOPIC, inputs);
    }

    /// Refuses a caller who is sitting an exam that closes the advisor.
    void requireAdvisor() {
        RestrictedException.throwIf(workbench.restrictions().advisor());
    }

    WorkshopRepository workshops() {
        return workshops;
    }

    ParticipantRepository participants() {
        return participants;
    }

    AnswerRepository answers() {
        return answers;
    }

    Instant now() {
        return clock.instant();
    }

    /// Runs a change in one transaction, one at a time for each workshop, and then tells the open pages.
    void change(WorkshopId id, Consumer<Header> work) {
        requireAdvisor();
        transactions.executeWithoutResult(_ -> {
            workshops.touch(id, now());
            work.accept(workshops.find(id).orElseThrow(WorkshopStore::noAccess));
            changes.publish(id);
        });
    }

    /// Runs work in a transaction. Unlike [#change], it locks nothing and tells nobody.
    <T> T inTransaction(Supplier<T> work) {
        return Objects.requireNonNull(transactions.execute(_ -> work.get()));
    }

    /// Returns the inputs at the given revision or a later one.
    WorkshopInputs inputs(Header workshop) {
        return inputs.get(workshop, today(), limits(), standard(workshop));
    }

    /// Returns the inputs of a workshop that the caller has locked. Uncommitted data stays out of the cache.
    WorkshopInputs lockedInputs(WorkshopId id) {
        return answers.find(id)
                .orElseThrow()
                .resolve(today(), limits(), standard(workshops.find(id).orElseThrow()));
    }

    /// Goes by the facilitator, so that everyone in a workshop sees the same designs.
    private Optional<StandardPolicy> standard(Header workshop) {
        return policy.find().filter(_ -> !policy.isSuspendedFor(workshop.owner()));
    }

    private ProductLimits limits() {
        return advisors.current().library().limits();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now(), ZoneOffset.UTC);
    }

    void forget(WorkshopId id) {
        inputs.forget(id);
    }

    static AccessDeniedException noAccess() {
        return new AccessDeniedException("The workshop was not found, or you do not have access to it.");
    }
}
