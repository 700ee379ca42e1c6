package io.faultline.course.administration;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Audit;
import io.faultline.course.access.Teaching;
import io.faultline.course.access.UndoHandler;
import io.faultline.course.access.UndoLog;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassPermissionException;
import io.faultline.course.classes.UndoableAction;
import io.faultline.course.store.CourseTables;
import io.faultline.course.store.StaffTable;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Lists and undoes the destructive actions of the last day.
@Service
public class Undo {

    private static final String TOO_LATE = "This action has been undone already, or is more than a day old.";

    private final UndoLog log;
    private final UndoHandlers handlers;
    private final CourseTables classes;
    private final StaffTable staff;
    private final Audit audit;
    private final TransactionOperations transactions;
    private final CurrentPerson current;
    private final InstantSource clock;

    Undo(
            UndoLog log,
            UndoHandlers handlers,
            CourseTables classes,
            StaffTable staff,
            Audit audit,
            TransactionOperations transactions,
            CurrentPerson current,
            InstantSource clock) {
        this.log = log;
        this.handlers = handlers;
        this.classes = classes;
        this.staff = staff;
        this.audit = audit;
        this.transactions = transactions;
        this.current = current;
        this.clock = clock;
    }

    /// Returns the actions that the caller can undo, the latest first.
    @ForInstructors
    public List<UndoableAction> list() {
        return log.findByStaffMember(current.require().id()).stream()
                .filter(action -> !isExpired(action))
                .filter(action -> access(action).allows(handlers.of(action).permission()))
                .toList();
    }

    /// Undoes an action.
    ///
    /// @return why not; empty on success
    @ForInstructors
    public Optional<String> undo(long id) {
        var found = log.find(id);
        if (found.isEmpty()) {
            return Optional.of(TOO_LATE);
        }
        UndoableAction action = found.get();
        UndoHandler handler = handlers.of(action);
        ClassAccess access = access(action);
        if (!access.allows(handler.permission())) {
            throw new ClassPermissionException(access, handler.permission());
        }
        return Objects.requireNonNull(transactions.execute(transaction -> {
            audit.lock(access.courseClass().course());
            Optional<String> refusal = isExpired(action) || !log.remove(id)
                    ? Optional.of(TOO_LATE)
                    : handler.undo(access.courseClass(), action);
            if (refusal.isPresent()) {
                transaction.setRollbackOnly();
            }
            return refusal;
        }));
    }

    private boolean isExpired(UndoableAction action) {
        return !clock.instant().isBefore(action.expiresAt());
    }

    /// Unlike [Teaching], this also finds a deleted class.
    private ClassAccess access(UndoableAction action) {
        return staff.findRole(action.classId(), current.require().id())
                .flatMap(role ->
                        classes.findClassEvenIfDeleted(action.classId()).map(found -> new ClassAccess(found, role)))
                .orElseThrow(() -> Teaching.noSuch("action"));
    }
}
