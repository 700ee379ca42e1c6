package io.faultline.course.guests;

import io.faultline.account.Admission;
import io.faultline.account.CurrentPerson;
import io.faultline.account.Guesses;
import io.faultline.account.GuestAccounts;
import io.faultline.account.access.ForAdministrator;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.course.access.Audit;
import io.faultline.course.audit.AuditKind;
import io.faultline.course.audit.AuditSubject;
import io.faultline.course.classes.GuestResult;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.GuestTables;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Lets visitors practice without joining a class. Guests are limited in number and rate, and [GuestExpiry] deletes
/// them. They are enrolled nowhere, so no instructor sees their work.
@Service
public class GuestAccess {

    /// How long a guest's work is kept after the guest last had an attempt open.
    public static final Duration RETENTION = Duration.ofDays(7);

    public static final int MAX_GUESTS = 1_000;

    /// Enough for a classroom behind one address. At the refill rate, one address cannot reach [#MAX_GUESTS] within
    /// [#RETENTION].
    static final int BURST_PER_ADDRESS = 40;

    static final Duration REFILL = Duration.ofMinutes(15);

    private final GuestTables tables;
    private final GuestAccounts accounts;
    private final GuestDefault byDefault;
    private final CourseTables courses;
    private final Guesses rateLimiter;
    private final Audit audit;
    private final CurrentPerson current;
    private final TransactionOperations transactions;

    GuestAccess(
            GuestTables tables,
            GuestAccounts accounts,
            GuestDefault byDefault,
            CourseTables courses,
            Guesses rateLimiter,
            Audit audit,
            CurrentPerson current,
            TransactionOperations transactions) {
        this.tables = tables;
        this.accounts = accounts;
        this.byDefault = byDefault;
        this.courses = courses;
        this.rateLimiter = rateLimiter;
        this.audit = audit;
        this.current = current;
        this.transactions = transactions;
    }

    @ForAnyone
    public boolean isEnabled() {
        return tables.setting().orElse(byDefault.enabled());
    }

    /// Creates a guest.
    ///
    /// @param address the client's address, for the rate limit
    @ForAnyone
    public GuestResult start(String address) {
        if (!isEnabled()) {
            return new GuestResult.Disabled();
        }
        if (tables.count() >= MAX_GUESTS) {
            return new GuestResult.Full();
        }
        var wait = rateLimiter.begin(new Guesses.Target("guest", address, BURST_PER_ADDRESS, REFILL));
        if (wait.isPresent()) {
            return new GuestResult.TooSoon(wait.getAsInt());
        }
        Admission guest = accounts.create();
        // Counted again after the commit: of concurrent requests on any servers, the last one sees all others.
        if (tables.count() > MAX_GUESTS) {
            accounts.delete(guest.person().id());
            return new GuestResult.Full();
        }
        return new GuestResult.Started(guest);
    }

    /// Returns when the caller's work is deleted unless they use it again; empty if the caller is not a guest.
    @ForSignedIn
    public Optional<Instant> expiry() {
        return tables.lastActive(current.require().id()).map(time -> time.plus(RETENTION));
    }

    /// Moves the attempts and workshops of the calling guest to the account that they have just signed in to, as
    /// practice, and deletes the guest. Does nothing if the caller is not a guest.
    @ForSignedIn
    public void transferWork(Admission account) {
        var caller = current.require();
        if (caller.isGuest() && !account.person().isGuest()) {
            transactions.executeWithoutResult(_ -> {
                tables.transferWork(caller.id(), account.person().id());
                accounts.delete(caller.id());
            });
        }
    }

    @ForAdministrator
    public int count() {
        return tables.count();
    }

    /// Allows or refuses new guests, whatever address the server listens on. Existing guests are not affected.
    @ForAdministrator
    public void setEnabled(boolean enabled) {
        transactions.executeWithoutResult(_ -> {
            // There is one administrator, so the locks of their courses put concurrent changes in order.
            courses.coursesOf(current.require().id()).forEach(course -> audit.lock(course.id()));
            log(AuditKind.GUEST_ACCESS_CHANGED, isEnabled() ? "on" : "off", enabled ? "on" : "off");
            tables.saveSetting(enabled);
        });
    }

    /// Signs out every guest for good. Their work is deleted when it expires.
    /// Local profiles are signed out too.
    @ForAdministrator
    public void signOutAll() {
        transactions.executeWithoutResult(_ -> {
            log(AuditKind.GUESTS_SIGNED_OUT, "", "");
            tables.all().forEach(accounts::signOut);
        });
    }

    /// The audit log is kept per course, so a change to the server goes into each of the caller's courses.
    private void log(AuditKind kind, String before, String after) {
        for (var course : courses.coursesOf(current.require().id())) {
            audit.append(course.id(), new Audit.Note(kind, AuditSubject.SERVER, before, after, ""));
        }
    }
}
