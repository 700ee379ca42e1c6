package io.faultline.lti;

import io.faultline.account.person.PersonId;
import io.faultline.course.ReleasedGrades;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.lti.grades.QueuedScore;
import io.faultline.lti.grades.ScoreState;
import io.faultline.lti.grades.ScoreValue;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// The table `lti_score`. A sender claims a row for a limited time, so a score is sent again if its sender dies.
///
/// A score that changes while it is claimed waits for the request, and then gets a later timestamp. A claim is
/// known by its timestamp, which is how a sender that was frozen finds out that it has been overtaken.
@Component
final class ScoreQueue {

    private static final Duration CLAIM_PERIOD = Duration.ofMinutes(2);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
    private static final Duration MAX_DELAY = Duration.ofHours(1);

    /// About a week at the longest delay.
    static final int MAX_FAILURES = 175;

    private static final String REQUEUE = """
            update lti_score set state = 'PENDING', failures = 0, reason = '', version = version + 1,
                next_attempt_at = :now
            """;

    private final JdbcClient sql;
    private final InstantSource clock;

    ScoreQueue(JdbcClient sql, InstantSource clock) {
        this.sql = sql;
        this.clock = clock;
    }

    List<QueuedScore> findAll(CourseLink link) {
        return sql.sql("select * from lti_score where link_id = ? order by id")
                .param(link.id())
                .query(ScoreQueue::score)
                .list();
    }

    List<QueuedScore> findDue(CourseLink link, int limit) {
        return sql.sql("""
                select * from lti_score where link_id = ? and state = 'PENDING' and next_attempt_at <= ?
                    and (claimed_until is null or claimed_until <= ?)
                order by failures, id fetch first ? rows only""")
                .params(link.id(), now(), now(), limit)
                .query(ScoreQueue::score)
                .list();
    }

    void insert(CourseLink link, String subject, ReleasedGrades.Grade grade, ScoreValue value) {
        withGrade("""
                insert into lti_score (link_id, assignment_id, learner_id, subject, points, possible, score_kind, outcome,
                    state, next_attempt_at, submitted_at)
                values (:link, :assignment, :learner, :subject, :points, :possible, :kind, :outcome,
                    'PENDING', :now, :submitted)""", grade, value)
                .param("link", link.id())
                .param("assignment", grade.assignment().id().value())
                .param("subject", subject)
                .update();
    }

    void replace(QueuedScore score, ReleasedGrades.Grade grade, ScoreValue value) {
        withGrade(REQUEUE + """
                , learner_id = :learner, points = :points, possible = :possible, score_kind = :kind, outcome = :outcome,
                    submitted_at = :submitted where id = :id""", grade, value).param("id", score.id()).update();
    }

    private JdbcClient.StatementSpec withGrade(String statement, ReleasedGrades.Grade grade, ScoreValue value) {
        return sql.sql(statement)
                .param("submitted", toColumn(grade.submittedAt()))
                .param("now", now())
                .param("learner", grade.learner().value())
                .param("points", value.points().orElse(null))
                .param("possible", value.possible())
                .param("kind", value.kind().name())
                .param("outcome", value.outcome());
    }

    /// Forgets the scores of an assignment whose columns have been cleared.
    void delete(CourseLink link, AssignmentId assignment) {
        sql.sql("delete from lti_score where link_id = ? and assignment_id = ?")
                .params(link.id(), assignment.value())
                .update();
    }

    /// Stores the submission time without sending the score again.
    void setSubmittedAt(QueuedScore score, Optional<Instant> time) {
        sql.sql("update lti_score set submitted_at = ? where id = ?")
                .param(toColumn(time))
                .param(score.id())
                .update();
    }

    /// Withholds a score that is not sent yet, and returns false if it has changed since it was read.
    boolean withhold(QueuedScore score) {
        int rows = sql.sql("""
                update lti_score set state = 'WITHHELD', version = version + 1
                where id = ? and version = ?""").params(score.id(), score.version()).update();
        return rows > 0;
    }

    /// Queues the scores of an assignment again, including those that were sent.
    ///
    /// @param otherColumn whether they go to a column that does not know the submissions yet
    void resend(CourseLink link, AssignmentId assignment, boolean otherColumn) {
        sql.sql(REQUEUE + (otherColumn ? ", reported_submitted_at = null" : "")
                        + " where link_id = :link and assignment_id = :assignment and state <> 'WITHHELD'")
                .param("now", now())
                .param("link", link.id())
                .param("assignment", assignment.value())
                .update();
    }

    /// Makes the pending, failed and kept scores due, and returns their number.
    int retry(CourseLink link) {
        return sql.sql(REQUEUE + "where link_id = :link and state in ('PENDING', 'FAILED', 'KEPT')")
                .param("now", now())
                .param("link", link.id())
                .update();
    }

    /// Reserves a score for sending with the given timestamp; empty if it has changed or another server has it.
    Optional<QueuedScore> claim(QueuedScore score, Instant timestamp) {
        OffsetDateTime until = now().plus(CLAIM_PERIOD);
        int rows = sql.sql("""
                update lti_score set version = version + 1, next_attempt_at = ?, claimed_until = ?, last_attempt_at = ?
                where id = ? and version = ?""")
                .params(until, until, timestamp.atOffset(ZoneOffset.UTC), score.id(), score.version())
                .update();
        return rows == 0 ? Optional.empty() : Optional.of(score.claimed(timestamp, until.toInstant()));
    }

    /// Returns whether a score has neither changed nor been claimed since it was read.
    boolean isCurrent(QueuedScore score) {
        return sql.sql("select 1 from lti_score where id = ? and version = ?")
                .params(score.id(), score.version())
                .query(Integer.class)
                .optional()
                .isPresent();
    }

    /// Ends a claim whose result could not be recorded, because the score has changed since.
    ///
    /// @param mayHaveArrived whether the platform may have stored the claimed score. If another server has sent the
    ///     score since, the order of arrival is unknown, so the current one is sent once more.
    void release(QueuedScore claimed, boolean mayHaveArrived) {
        int rows = sql.sql("update lti_score set claimed_until = null where id = ? and last_attempt_at = ?")
                .params(claimed.id(), claimed.lastAttemptAt().orElseThrow().atOffset(ZoneOffset.UTC))
                .update();
        if (rows == 0 && mayHaveArrived) {
            sql.sql(REQUEUE + "where id = :id and state <> 'WITHHELD'")
                    .param("now", now())
                    .param("id", claimed.id())
                    .update();
        }
    }

    /// Returns false, like [#markFailed] and [#postpone], if the score has changed and nothing was recorded.
    boolean markSent(QueuedScore score) {
        // The platform has this grade even if it has changed here in the meantime.
        sql.sql("update lti_score set sent_share = ? where id = ? and last_attempt_at = ?")
                .param(score.value().share().orElse(null))
                .params(score.id(), score.lastAttemptAt().orElseThrow().atOffset(ZoneOffset.UTC))
                .update();
        return finish(score, ScoreState.SENT, 0, "", Duration.ZERO);
    }

    boolean markKept(QueuedScore score) {
        return finish(score, ScoreState.KEPT, 0, "", Duration.ZERO);
    }

    boolean markFailed(QueuedScore score, String reason) {
        return finish(score, ScoreState.FAILED, score.failures() + 1, reason, Duration.ZERO);
    }

    /// Schedules another attempt, after a delay that doubles with each failure and is at least `minimum`.
    boolean postpone(QueuedScore score, String reason, Duration minimum) {
        int failures = score.failures() + 1;
        Duration doubled = FIRST_DELAY.multipliedBy(1L << Math.min(score.failures(), 20));
        ScoreState state = failures < MAX_FAILURES ? ScoreState.PENDING : ScoreState.FAILED;
        Duration delay = doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
        return finish(score, state, failures, reason, delay.compareTo(minimum) < 0 ? minimum : delay);
    }

    private boolean finish(QueuedScore score, ScoreState state, int failures, String reason, Duration delay) {
        Optional<Instant> reported =
                state == ScoreState.SENT && score.isNewSubmission() ? score.submittedAt() : score.reportedSubmittedAt();
        int rows = sql.sql("""
                update lti_score set state = ?, failures = ?, reason = ?, next_attempt_at = ?, claimed_until = null,
                    version = version + 1, reported_submitted_at = ?
                where id = ? and version = ?""")
                .params(state.name(), failures, reason, now().plus(delay))
                .param(toColumn(reported))
                .params(score.id(), score.version())
                .update();
        return rows > 0;
    }

    private OffsetDateTime now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS).atOffset(ZoneOffset.UTC);
    }

    private static QueuedScore score(ResultSet row, int number) throws SQLException {
        return new QueuedScore(
                row.getLong("id"),
                new AssignmentId(row.getLong("assignment_id")),
                new PersonId(row.getLong("learner_id")),
                row.getString("subject"),
                new ScoreValue(
                        ScoreValue.Kind.valueOf(row.getString("score_kind")),
                        Optional.ofNullable(row.getBigDecimal("points")),
                        row.getInt("possible"),
                        row.getString("outcome")),
                Optional.ofNullable(row.getBigDecimal("sent_share")),
                ScoreState.valueOf(row.getString("state")),
                row.getLong("version"),
                row.getInt("failures"),
                row.getString("reason"),
                row.getObject("next_attempt_at", OffsetDateTime.class).toInstant(),
                readTime(row, "last_attempt_at"),
                readTime(row, "submitted_at"),
                readTime(row, "reported_submitted_at"));
    }

    private static Optional<Instant> readTime(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }

    private static @Nullable OffsetDateTime toColumn(Optional<Instant> time) {
        return time.map(instant -> instant.atOffset(ZoneOffset.UTC)).orElse(null);
    }
}
