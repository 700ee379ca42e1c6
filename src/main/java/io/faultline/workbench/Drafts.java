package io.faultline.workbench;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForSignedIn;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.store.AttemptTables;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

/// What the caller is typing at the questions of an attempt of theirs and has not given yet. It survives whatever
/// ends the page, and becomes an answer only if the attempt is submitted automatically.
@Service
public class Drafts {
    private static final int LONGEST = 20_000;

    private final JdbcClient sql;
    private final CurrentPerson current;
    private final OpenAttempts attempts;
    private final Surroundings around;

    Drafts(JdbcClient sql, CurrentPerson current, OpenAttempts attempts, Surroundings around) {
        this.attempts = attempts;
        this.around = around;
        this.sql = sql;
        this.current = current;
    }

    /// By the check that asks.
    @ForSignedIn
    public Map<String, String> of(AttemptId attempt) {
        Map<String, String> drafts = new HashMap<>();
        sql.sql("""
                        select check_id, typed from answer_draft
                        join attempt on attempt.id = attempt_id
                        where attempt_id = :attempt and owner_id = :owner""")
                .param("attempt", attempt.value())
                .param("owner", current.require().id().value())
                .query(row -> {
                    drafts.put(row.getString("check_id"), row.getString("typed"));
                });
        return drafts;
    }

    /// Keeps what stands in the field now; an empty text forgets it. What is not the caller's stays as it is,
    /// and so does an attempt that accepts no work now.
    @ForSignedIn
    public void keep(AttemptId attempt, String check, String typed) {
        if (StorableText.problem(check, AttemptTables.LONGEST_ID).isPresent()) {
            return; // no lab has such a check
        }
        Optional<LiveAttempt> live = attempts.inMemory(attempt);
        if (live.isPresent()) {
            live.get().presence().gate().admitDraft(() -> store(attempt, check, typed));
        } else if (acceptsWork(attempt)) {
            store(attempt, check, typed);
        }
    }

    private boolean acceptsWork(AttemptId attempt) {
        return around.attempts()
                .find(attempt)
                .filter(opening ->
                        attempts.monitor().policy().accessTo(opening).refusal().isEmpty())
                .isPresent();
    }

    private void store(AttemptId attempt, String check, String typed) {
        if (typed.isEmpty()) {
            on("delete from answer_draft", attempt, check).update();
            return;
        }
        String text = StorableText.clean(typed, LONGEST);
        if (change(attempt, check, text) == 0) {
            try {
                add(attempt, check, text);
            } catch (DuplicateKeyException fromAnotherTab) {
                change(attempt, check, text);
            }
        }
    }

    private int change(AttemptId attempt, String check, String text) {
        return on("update answer_draft set typed = :typed", attempt, check)
                .param("typed", text)
                .update();
    }

    private void add(AttemptId attempt, String check, String text) {
        sql.sql("""
                        insert into answer_draft (attempt_id, check_id, typed)
                        select id, cast(:check as varchar(100)), cast(:typed as varchar(20000)) from attempt
                        where id = :attempt and owner_id = :owner""")
                .param("attempt", attempt.value())
                .param("owner", current.require().id().value())
                .param("check", check)
                .param("typed", text)
                .update();
    }

    private JdbcClient.StatementSpec on(String what, AttemptId attempt, String check) {
        return sql.sql(what + """
                         where check_id = :check and attempt_id in
                        (select id from attempt where id = :attempt and owner_id = :owner)""")
                .param("attempt", attempt.value())
                .param("owner", current.require().id().value())
                .param("check", check);
    }
}
