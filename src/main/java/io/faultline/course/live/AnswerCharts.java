package io.faultline.course.live;

import io.faultline.account.access.ForInstructors;
import io.faultline.course.access.Teaching;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.grades.CheckResult;
import io.faultline.course.store.AssignmentTables;
import io.faultline.course.store.ResultJson;
import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.lab.Variant;
import io.faultline.source.ProblemException;
import io.faultline.workbench.library.Labs;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.util.ConcurrentLruCache;

/// Charts the answers of a class to one question, unless the [ExamEmbargo] forbids it. Each learner counts once,
/// with the latest attempt in which they answered.
@Service
public class AnswerCharts {

    private static final Duration RECENT = Duration.ofDays(1);
    private static final int MAX_CACHED = 5_000;
    private static final String ATTEMPTS = """
            from enrolment e join attempt p on p.owner_id = e.person_id
            join attempt_sheet s on s.attempt_id = p.id left join assigned_attempt t on t.attempt_id = p.id
            """;
    private static final String ENROLLED = " where e.class_id = :class and e.left_at is null";
    private static final String PRACTICE = " and t.attempt_id is null and not p.replaced and p.last_seen_at > :since";

    private record QuestionKey(String lab, String hash, long seed, String check) {}

    private record StoredAnswer(QuestionKey question, CheckResult result) {}

    private final Teaching teaching;
    private final AssignmentTables assignments;
    private final ExamEmbargo embargo;
    private final Labs labs;
    private final JdbcClient sql;
    private final InstantSource clock;

    /// An open chart is refreshed every few seconds, and would draw the variant of each learner again.
    private final ConcurrentLruCache<QuestionKey, Optional<AnswerTally.Asked>> questions;

    AnswerCharts(
            Teaching teaching,
            AssignmentTables assignments,
            ExamEmbargo embargo,
            Labs labs,
            JdbcClient sql,
            InstantSource clock) {
        this.teaching = teaching;
        this.assignments = assignments;
        this.embargo = embargo;
        this.labs = labs;
        this.sql = sql;
        this.clock = clock;
        this.questions = new ConcurrentLruCache<>(MAX_CACHED, key -> fill(labs.lab(key.lab(), key.hash()), key));
    }

    /// Returns the assignments of a class, then the labs that its learners practiced within the last day.
    @ForInstructors
    public List<AnswerSource> findSources(ClassId id) {
        teaching.own(id, ClassPermission.VIEW);
        List<AnswerSource> sources = new ArrayList<>();
        for (Assignment one : assignments.withLabs(id)) {
            sources.add(new AnswerSource(one.title(), one.lab().id(), one.lab().hash(), Optional.of(one.id())));
        }
        Map<String, AnswerSource> practice = new TreeMap<>();
        sql.sql("select p.lab_id, s.lab_hash, min(p.title) " + ATTEMPTS + ENROLLED + PRACTICE
                        + " group by p.lab_id, s.lab_hash order by max(p.id)")
                .params(parameters(id))
                .query(row -> {
                    String lab = row.getString(1);
                    String title = "Practice: " + row.getString(3);
                    practice.put(lab, new AnswerSource(title, lab, row.getString(2), Optional.empty()));
                });
        sources.addAll(practice.values());
        return sources;
    }

    /// Returns the chart of a question, or of the first question if the lab has none with that ID.
    ///
    /// @param sourceKey an [AnswerSource#key]
    @ForInstructors
    public AnswerChartResult find(ClassId id, String sourceKey, String question) {
        var source = findSources(id).stream()
                .filter(one -> one.key().equals(sourceKey))
                .findFirst();
        if (source.isEmpty()) {
            return new AnswerChartResult.Unavailable("This class has no such assignment or recent practice.");
        }
        Optional<String> reason = embargo.findReason(id, source.get());
        try {
            return reason.isPresent()
                    ? new AnswerChartResult.Unavailable(reason.get())
                    : count(id, source.get(), question);
        } catch (ProblemException unreadable) {
            return new AnswerChartResult.Unavailable("This revision of the lab can no longer be read.");
        }
    }

    /// Returns the IDs of the questions that can be charted, which are choices and numbers.
    public static List<String> questionsOf(Lab lab) {
        return lab.checks().stream()
                .filter(one -> one.question()
                        .filter(asked -> asked.kind() != Question.Kind.TEXT)
                        .isPresent())
                .map(Check::id)
                .toList();
    }

    private AnswerChartResult count(ClassId id, AnswerSource source, String question) {
        Lab lab = labs.lab(source.lab(), source.hash());
        List<String> ids = questionsOf(lab);
        if (ids.isEmpty()) {
            return new AnswerChartResult.Unavailable("This lab has no choice or number questions.");
        }
        Check check =
                lab.check(ids.contains(question) ? question : ids.getFirst()).orElseThrow();
        var tally = new AnswerTally(check.question().orElseThrow());
        for (StoredAnswer answer : findAnswers(id, source, check.id())) {
            questions.get(answer.question()).ifPresent(asked -> tally.add(asked, answer.result()));
        }
        int enrolled = sql.sql("select count(*) from enrolment e" + ENROLLED)
                .params(parameters(id))
                .query(Integer.class)
                .single();
        String step = lab.step(check.step()).map(Step::title).orElse("");
        return new AnswerChartResult.Available(
                ids, check.id(), step, embargo.disclose(id, source, tally.toChart(enrolled)));
    }

    private List<StoredAnswer> findAnswers(ClassId id, AnswerSource source, String check) {
        String ofSource = source.assignment().isPresent()
                ? " and t.assignment_id = :assignment"
                : PRACTICE + " and p.lab_id = :lab";
        Map<Long, StoredAnswer> latest = new HashMap<>();
        sql.sql("select p.owner_id, p.seed, s.lab_hash, k.state, k.points, k.possible, k.answer, r.result " + ATTEMPTS
                        + " join attempt_check k on k.attempt_id = p.id and k.check_id = :check and k.answer <> ''"
                        + " left join regrade_result r on r.job_id = t.judged_by and r.attempt_id = p.id"
                        + ENROLLED + ofSource + " order by p.id")
                .params(parameters(id))
                .param(
                        "assignment",
                        source.assignment().map(AssignmentId::value).orElse(0L))
                .param("lab", source.lab())
                .param("check", check)
                .query(row -> {
                    var key = new QuestionKey(source.lab(), row.getString("lab_hash"), row.getLong("seed"), check);
                    latest.put(row.getLong("owner_id"), new StoredAnswer(key, readResult(row, check)));
                });
        return List.copyOf(latest.values());
    }

    /// A published regrade replaces the attempt's own result.
    private static CheckResult readResult(ResultSet row, String check) throws SQLException {
        var original = new CheckResult(
                check,
                Verdict.State.valueOf(row.getString("state")),
                row.getInt("points"),
                row.getInt("possible"),
                Optional.empty(),
                "",
                row.getString("answer"));
        return Optional.ofNullable(row.getString("result"))
                .flatMap(json -> ResultJson.read(json).check(check))
                .orElse(original);
    }

    private Map<String, Object> parameters(ClassId id) {
        return Map.of(
                "class", id.value(), "since", clock.instant().minus(RECENT).atOffset(ZoneOffset.UTC));
    }

    private static Optional<AnswerTally.Asked> fill(Lab lab, QuestionKey key) {
        Variant variant = lab.variant(key.seed());
        return lab.filled(variant)
                .check(key.check())
                .flatMap(Check::question)
                .map(question -> new AnswerTally.Asked(question, variant.toString()));
    }
}
