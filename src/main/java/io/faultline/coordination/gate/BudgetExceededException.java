package io.faultline.coordination.gate;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;

/// Work has used up its time or memory and has no result. Repeating it would not help. The message is for the user.
public final class BudgetExceededException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private BudgetExceededException(WorkKind kind, String reason) {
        super("The " + kind.noun() + " was stopped because it " + reason + ".");
    }

    static BudgetExceededException time(WorkKind kind, Duration budget) {
        String limit = budget.toMinutes() > 1 ? budget.toMinutes() + " minutes" : budget.toSeconds() + " seconds";
        return new BudgetExceededException(kind, "takes more than " + limit);
    }

    static BudgetExceededException memory(WorkKind kind) {
        return new BudgetExceededException(kind, "needs more memory than the server has free");
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /// Returns the message if work has ended with this exception.
    public static Optional<String> messageOf(Future<?> work) {
        return work.state() == Future.State.FAILED && work.exceptionNow() instanceof BudgetExceededException exceeded
                ? Optional.of(exceeded.getMessage())
                : Optional.empty();
    }
}
