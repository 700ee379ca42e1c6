package io.faultline.course.guests;

import io.faultline.account.GuestAccounts;
import io.faultline.account.person.PersonId;
import io.faultline.course.access.PeriodicJob;
import io.faultline.course.store.GuestTables;
import java.time.Instant;
import java.time.InstantSource;
import org.springframework.transaction.support.TransactionOperations;

/// Deletes inactive guests with all their work, one transaction for each.
final class GuestExpiry implements PeriodicJob {

    private final GuestTables tables;
    private final GuestAccounts accounts;
    private final TransactionOperations transactions;
    private final InstantSource clock;

    GuestExpiry(GuestTables tables, GuestAccounts accounts, TransactionOperations transactions, InstantSource clock) {
        this.tables = tables;
        this.accounts = accounts;
        this.transactions = transactions;
        this.clock = clock;
    }

    @Override
    public void runPeriodically() {
        Instant cutoff = clock.instant().minus(GuestAccess.RETENTION);
        for (PersonId guest : tables.inactiveSince(cutoff)) {
            transactions.executeWithoutResult(_ -> {
                // The list is out of date if this server was frozen.
                if (tables.lastActive(guest).filter(cutoff::isAfter).isPresent()) {
                    tables.deleteAttempts(guest);
                    accounts.delete(guest);
                }
            });
        }
    }
}
