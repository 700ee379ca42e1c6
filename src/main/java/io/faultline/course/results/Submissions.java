package io.faultline.course.results;

import io.faultline.course.grades.AttemptGrade;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.store.Chunks;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.JournalLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
/// Loads the counted submissions of an assignment, with a few queries and none for each learner.

@Component
final class Submissions {

    private final JdbcClient sql;

    Submissions(JdbcClient sql) {

        this.sql = sql;
    }

    /// Returns one for each enrolled learner, except those whose final grade is overridden.
    List<Submission> of(List<GradeRow> rows) {
        List<AttemptGrade> counted = rows.stream()
                .filter(row -> row.learner().isIn() && row.award().isEmpty())
                .flatMap(row -> row.counting().filter(AttemptGrade::isHandedIn).stream())
                .toList();
        Map<Long, Long> seeds = new HashMap<>();
        Map<Long, SimTime> lastCommands = new HashMap<>();
        Map<Long, Set<String>> hints = new HashMap<>();
        Map<Long, Map<String, String>> answers = new HashMap<>();
        for (List<AttemptGrade> chunk : Chunks.of(counted)) {
            Long[] ids =
                    chunk.stream().map(grade -> grade.attempt().id().value()).toArray(Long[]::new);
            sql.sql("""
                            select p.id, p.seed, (select max(l.at_micros) from attempt_line l
                              where l.attempt_id = p.id and l.kind = 'COMMAND') as last_command
                            from attempt p where p.id = any(:ids)""").param("ids", ids).query(row -> {
                seeds.put(row.getLong("id"), row.getLong("seed"));
                lastCommands.put(row.getLong("id"), new SimTime(row.getLong("last_command")));
            });
            // Only choices and numbers are compared, so written answers are cut.
            sql.sql("""
                            select attempt_id, kind, left(line, 300) as line from attempt_line
                            where attempt_id = any(:ids) and kind in ('HINT', 'ANSWER') order by attempt_id, seq""").param("ids", ids).query(row -> {
                long id = row.getLong("attempt_id");
                String line = row.getString("line");
                if (row.getString("kind").equals(JournalLine.Kind.HINT.name())) {
                    hints.computeIfAbsent(id, _ -> new HashSet<>()).add(line);
                } else {
                    String[] parts = line.split("=", 2);
                    answers.computeIfAbsent(id, _ -> new HashMap<>())
                            .putIfAbsent(parts[0], parts[parts.length - 1].strip());
                }
            });
        }
        return counted.stream()
                .map(grade -> {
                    long id = grade.attempt().id().value();
                    return new Submission(
                            grade,
                            seeds.getOrDefault(id, 0L),
                            lastCommands.getOrDefault(id, SimTime.ZERO),
                            hints.getOrDefault(id, Set.of()),
                            answers.getOrDefault(id, Map.of()));
                })
                .toList();
    }
}
