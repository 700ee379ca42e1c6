package io.faultline.planning.workshop;

import io.faultline.account.access.ForSignedIn;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// Finds the workshop from which a sandbox was opened.
@Service
public class WorkshopSandboxes {

    private final JdbcClient sql;
    private final Workbench workbench;

    WorkshopSandboxes(JdbcClient sql, Workbench workbench) {
        this.sql = sql;
        this.workbench = workbench;
    }

    /// Returns the workshop of a sandbox or of any of its tries; empty if it has none.
    ///
    /// @throws org.springframework.security.access.AccessDeniedException if the caller may not see the sandbox
    @ForSignedIn
    public Optional<WorkshopId> findWorkshop(AttemptId sandbox) {
        AttemptId firstTry = workbench.storedTries(sandbox).first();
        return sql.sql("select workshop_id from workshop_sandbox where attempt_id = ?")
                .param(firstTry.value())
                .query(Long.class)
                .optional()
                .map(WorkshopId::new);
    }
}
