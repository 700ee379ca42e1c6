package io.faultline.account;

import java.util.Objects;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Transactions for code whose callers may or may not have begun one.
final class AccountTransactions {

    private final TransactionTemplate required;
    private final TransactionTemplate nested;

    AccountTransactions(DataSource database) {
        var manager = new JdbcTransactionManager(database);
        required = new TransactionTemplate(manager);
        nested = new TransactionTemplate(manager);
        nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
    }

    /// Runs the work in the caller's transaction, or in a new one.
    void run(Runnable work) {
        required.executeWithoutResult(_ -> work.run());
    }

    /// Like [#run], with a result.
    boolean test(Supplier<Boolean> work) {
        return Objects.requireNonNull(required.execute(_ -> work.get()));
    }

    /// Runs one statement whose duplicate key the caller wants to catch. Without a savepoint, PostgreSQL would
    /// abort the caller's transaction.
    void recoverable(Runnable statement) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            nested.executeWithoutResult(_ -> statement.run());
        } else {
            statement.run();
        }
    }
}
