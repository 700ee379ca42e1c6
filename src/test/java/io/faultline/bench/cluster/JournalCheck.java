package io.faultline.bench.cluster;

import io.faultline.bench.learners.TypedCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Compares the journals in the database with what the learners sent and saw.
public final class JournalCheck {
    private final List<String> lost = new ArrayList<>();
    private final List<String> doubled = new ArrayList<>();
    private final List<String> malformed = new ArrayList<>();
    private int storedWithoutAcknowledgement;

    /// A row of `attempt_line`, with the name of the attempt's owner.
    public record StoredLine(String learner, long attemptId, long seq, String kind, String line, String spoiled) {}

    private JournalCheck() {}

    /// Returns all lines, by attempt and sequence number.
    public static List<StoredLine> read(JdbcClient database) {
        return database.sql("""
                        select person.name, attempt_id, seq, kind, line, spoiled from attempt_line
                        join attempt on attempt.id = attempt_id join person on person.id = owner_id
                        order by attempt_id, seq""")
                .query((row, _) -> new StoredLine(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6)))
                .list();
    }

    /// Checks the journals of learners who have one attempt each.
    ///
    /// @param sent by the name of the learner
    /// @param stored as [#read] returns them
    public static JournalCheck of(Map<String, List<TypedCommand>> sent, List<StoredLine> stored) {
        var check = new JournalCheck();
        Map<String, List<StoredLine>> journals = stored.stream().collect(Collectors.groupingBy(StoredLine::learner));
        sent.forEach((learner, commands) -> {
            List<StoredLine> journal = journals.getOrDefault(learner, List.of());
            check.checkCommands(commands, check.positions(commands, journal));
        });
        return check;
    }

    /// Returns the sequence number of each stored command, and reports what does not belong in the journal.
    private Map<String, Long> positions(List<TypedCommand> commands, List<StoredLine> journal) {
        Set<String> sent = commands.stream().map(TypedCommand::line).collect(Collectors.toSet());
        Map<String, Long> positions = new HashMap<>();
        long expected = 1;
        for (StoredLine line : journal) {
            if (line.attemptId() != journal.getFirst().attemptId()) {
                malformed.add("The learner was given another attempt: " + line);
            } else if (line.seq() != expected) {
                malformed.add("Sequence number " + expected + " is missing before " + line);
            }
            expected = line.seq() + 1;
            if (!line.kind().equals("COMMAND") || !sent.contains(line.line())) {
                malformed.add("The learner did not send " + line);
            } else if (!line.spoiled().isEmpty()) {
                malformed.add("A replay skips " + line);
            }
            if (positions.put(line.line(), line.seq()) != null) {
                doubled.add("Stored again: " + line);
            }
        }
        return positions;
    }

    private void checkCommands(List<TypedCommand> commands, Map<String, Long> positions) {
        long previous = 0;
        for (TypedCommand command : commands) {
            Long position = positions.get(command.line());
            if (!command.acknowledged()) {
                storedWithoutAcknowledgement += position == null ? 0 : 1;
            } else if (position == null) {
                lost.add("Acknowledged but not stored: " + command.line());
            } else {
                if (position < previous) {
                    malformed.add("Stored before an earlier acknowledged command: " + command.line());
                }
                previous = position;
            }
        }
    }

    /// Describes each acknowledged command that is not stored.
    public List<String> lost() {
        return List.copyOf(lost);
    }

    /// Describes each repetition of a stored command, acknowledged or not.
    public List<String> doubled() {
        return List.copyOf(doubled);
    }

    /// Describes gaps, commands out of order, and lines that nobody sent or that a replay would skip.
    public List<String> malformed() {
        return List.copyOf(malformed);
    }

    /// Returns how many commands were saved although their answer was lost, which is allowed.
    public int storedWithoutAcknowledgement() {
        return storedWithoutAcknowledgement;
    }
}
