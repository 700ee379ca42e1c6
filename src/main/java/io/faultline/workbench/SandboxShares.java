package io.faultline.workbench;

import io.faultline.account.CurrentPerson;
import io.faultline.account.access.ForAnyone;
import io.faultline.account.access.ForSignedIn;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.Opening;
import io.faultline.workbench.model.RestrictedException;
import io.faultline.workbench.model.Restrictions;
import io.faultline.workbench.model.RetryPoint;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.sandbox.SandboxHistory;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.stereotype.Service;

/// Links that open a paused copy of one moment of a sandbox, for anyone who may use the server.
@Service
public class SandboxShares {
    public static final Duration LIFETIME = Duration.ofDays(30);

    /// Each copy reads the blueprint and replays the commands, and a whole class asks for one at once.
    private static final int LONGEST_BLUEPRINT = 100_000;
    private static final int MOST_LINES = 2_000;
    private static final int MOST_LINKS = 50;
    private static final SecureRandom RANDOM = new SecureRandom();

    /// A link.
    ///
    /// @param at the simulated time of the shared moment
    public record Share(String secret, AttemptId sandbox, long lines, SimTime at) {}

    private final JdbcClient sql;
    private final Workbench workbench;
    private final Surroundings around;
    private final CurrentPerson current;
    private final Sandboxes sandboxes;

    SandboxShares(
            JdbcClient sql,
            Workbench workbench,
            OpenAttempts attempts,
            Surroundings around,
            CurrentPerson current,
            WorkGate gate) {
        this.sql = sql;
        this.workbench = workbench;
        this.around = around;
        this.current = current;
        sandboxes = new Sandboxes(attempts, around, gate);
    }

    /// Returns whether a task is a sandbox that was not built from an inventory.
    public static boolean isShareable(Task task) {
        return task instanceof Task.FreeBench
                && !task.equals(Task.FreeBench.CONFIDENTIAL)
                && !task.equals(Task.FreeBench.TOUR);
    }

    /// Shares the caller's sandbox as far as it is stored.
    ///
    /// @throws RestrictedException during an exam, or if the sandbox is too large or has too many links
    @ForSignedIn
    public Share share(AttemptId id) {
        requireNoExam();
        Opening sandbox = requireOwn(id);
        SandboxHistory.Position end = workbench.sandboxHistory(id).get().end();
        if (sandbox.blueprint().length() > LONGEST_BLUEPRINT || end.line() > MOST_LINES) {
            throw new RestrictedException("This sandbox is too large to share. Use Download with commands instead.");
        }
        if (list(id).size() >= MOST_LINKS) {
            throw new RestrictedException("This sandbox has " + MOST_LINKS + " links. Revoke one first.");
        }
        byte[] random = new byte[16];
        RANDOM.nextBytes(random);
        var share =
                new Share(Base64.getUrlEncoder().withoutPadding().encodeToString(random), id, end.line(), end.time());
        sql.sql(
                        "insert into sandbox_share (secret, attempt_id, line_count, at_micros, created_at) values (?, ?, ?, ?, ?)")
                .params(share.secret(), id.value(), share.lines(), share.at().micros(), now())
                .update();
        return share;
    }

    /// Returns the valid links of all tries of the caller's sandbox, the newest first.
    @ForSignedIn
    public List<Share> list(AttemptId id) {
        requireOwn(id);
        return sql.sql(
                        "select * from sandbox_share where attempt_id in (:tries) and created_at > :oldest order by created_at desc, at_micros desc")
                .param(
                        "tries",
                        around.attempts().deletion().withCopies(Set.of(id)).stream()
                                .map(AttemptId::value)
                                .toList())
                .param("oldest", now().minus(LIFETIME))
                .query((row, _) -> read(row))
                .list();
    }

    /// Ends a link of the caller. The copies that it has opened stay.
    @ForSignedIn
    public void revoke(String secret) {
        sql.sql(
                        "delete from sandbox_share where secret = ? and attempt_id in (select id from attempt where owner_id = ?)")
                .params(secret, current.require().id().value())
                .update();
    }

    /// Returns the title of the sandbox that a valid link leads to.
    @ForAnyone
    public Optional<String> findTitle(String secret) {
        return find(secret)
                .flatMap(share -> around.attempts().find(share.sandbox()))
                .map(Opening::title);
    }

    /// Opens a copy for the caller.
    ///
    /// @return completed with a `RetryRefusedException` if the simulator has changed since
    /// @throws RestrictedException during an exam, or if the link is not valid
    @ForSignedIn
    public CompletableFuture<AttemptId> open(String secret) {
        requireNoExam();
        Share share = find(secret).orElseThrow(SandboxShares::notValid);
        Opening source = around.attempts().find(share.sandbox()).orElseThrow(SandboxShares::notValid);
        return sandboxes.copy(
                workbench.newSandboxOwner(), source, new RetryPoint.AfterLines(share.lines(), share.at()));
    }

    private Optional<Share> find(String secret) {
        return Optional.of(secret)
                .filter(text -> text.matches("[\\w-]{22}"))
                .flatMap(text -> sql.sql("select * from sandbox_share where secret = ? and created_at > ?")
                        .params(text, now().minus(LIFETIME))
                        .query((row, _) -> read(row))
                        .optional());
    }

    private static Share read(ResultSet row) throws SQLException {
        return new Share(
                row.getString("secret"),
                new AttemptId(row.getLong("attempt_id")),
                row.getLong("line_count"),
                new SimTime(row.getLong("at_micros")));
    }

    /// Even an open-book exam allows no exchange of work.
    private void requireNoExam() {
        Restrictions restrictions = workbench.restrictions();
        RestrictedException.throwIf(restrictions.sandbox());
        if (!restrictions.openExams().isEmpty()) {
            throw new RestrictedException("Sandboxes cannot be shared or copied until you have submitted your exam.");
        }
    }

    private Opening requireOwn(AttemptId id) {
        return around.attempts()
                .find(id)
                .filter(opening -> opening.owner().equals(current.require().id()) && isShareable(opening.task()))
                .orElseThrow(() -> new AccessDeniedException("The sandbox was not found, or it cannot be shared."));
    }

    private static RestrictedException notValid() {
        return new RestrictedException("This link is no longer valid.");
    }

    private OffsetDateTime now() {
        return around.wall().instant().atOffset(ZoneOffset.UTC);
    }
}
