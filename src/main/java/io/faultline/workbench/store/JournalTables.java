package io.faultline.workbench.store;

import io.faultline.kernel.Fingerprint;
import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.ConsoleEntry;
import io.faultline.workbench.model.JournalGaps;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Outcome;
import io.faultline.workbench.model.Pace;
import io.faultline.workbench.model.Receipt;
import io.faultline.workbench.model.Speed;
import io.faultline.workbench.model.StorableText;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Write;
import io.faultline.workbench.model.Written;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The tables `attempt_line`, `attempt_mark` and `attempt_typed`.
public final class JournalTables {
    private static final int LONGEST_FAULT = 2_000;
    private static final int LONGEST_TYPED = 100_000;
    private static final Outcome INTERRUPTED = new Outcome.Told(
            "The script was interrupted by a server restart or a move to another server, and does not resume automatically.");

    private final JdbcClient sql;
    private final JdbcTemplate batches;
    private final StretchTables stretches;

    public JournalTables(JdbcTemplate batches) {
        this.batches = batches;
        this.sql = JdbcClient.create(batches);
        this.stretches = new StretchTables(sql);
    }

    /// Reads the marks first, so that the lines cover them even while another server writes.
    public Written written(AttemptId attempt) {
        List<Mark> marks = marks(attempt);
        List<Stretch> begun = stretches.of(attempt);
        return new Written(JournalGaps.fill(lines(attempt), marks), marks, begun);
    }

    public JournalRepair repair() {
        return new JournalRepair(sql, this);
    }

    public List<JournalLine> lines(AttemptId attempt) {
        return linesAfter(attempt, 0);
    }

    public List<JournalLine> linesAfter(AttemptId attempt, long seq) {
        return sql.sql("""
                        select seq, at_micros, kind, line, spoiled, typed from attempt_line
                        where attempt_id = :id and seq > :seq order by seq""")
                .param("id", attempt.value())
                .param("seq", seq)
                .query(JournalTables::line)
                .list();
    }

    public List<Mark> marks(AttemptId attempt) {
        return marks(attempt, "").list();
    }

    public Optional<Mark> lastMark(AttemptId attempt) {
        return marks(attempt, " desc fetch first 1 rows only").optional();
    }

    private JdbcClient.MappedQuerySpec<Mark> marks(AttemptId attempt, String limit) {
        return sql.sql("""
                        select mark_no, at_micros, line_count, event_count, fingerprint, reckoning, speed, running, why,
                        marked_at
                        from attempt_mark where attempt_id = :id order by mark_no""" + limit).param("id", attempt.value()).query(JournalTables::mark);
    }

    /// The last of what was typed, oldest first.
    public List<ConsoleEntry> typed(AttemptId attempt, int most) {
        return typedAfter(attempt, 0, most);
    }

    /// Returns the newest console entries with a number above the given one, oldest first.
    public List<ConsoleEntry> typedAfter(AttemptId attempt, long after, int most) {
        List<ConsoleEntry> found = sql.sql("""
                        select typed_no, at_micros, typed, unfinished from attempt_typed
                        where attempt_id = :id and typed_no > :after
                        order by typed_no desc fetch first :most rows only""")
                .param("id", attempt.value())
                .param("after", after)
                .param("most", most)
                .query((row, number) -> new ConsoleEntry(
                        row.getLong("typed_no"),
                        new SimTime(row.getLong("at_micros")),
                        row.getString("typed"),
                        row.getBoolean("unfinished") ? Optional.of(INTERRUPTED) : Optional.empty()))
                .list();
        return List.copyOf(found.reversed());
    }

    /// In the order given as far as it matters: batches of one kind, cut where a line is spoiled.
    public void write(List<Write> writes) {
        List<Object[]> lines = new ArrayList<>();
        List<Object[]> typed = new ArrayList<>();
        List<Object[]> added = new ArrayList<>();
        List<Object[]> moved = new ArrayList<>();
        List<Object[]> points = new ArrayList<>();
        List<Write.SaveSheet> sheets = new ArrayList<>();
        for (Write write : writes) {
            long id = write.attempt().value();
            switch (write) {
                case Write.AddLine(var _, var l) ->
                    lines.add(new Object[] {
                        id, l.seq(), l.at().micros(), l.kind().name(), l.text(), cut(l.spoiled()), l.typed()
                    });
                case Write.AddTyped(var _, var e, boolean unfinished) ->
                    typed.add(new Object[] {id, e.number(), e.at().micros(), typed(e), unfinished});
                case Write.EndTyped _ -> {
                    flush(lines, typed, added, moved);
                    batches.update(
                            "update attempt_typed set unfinished = false where attempt_id = ? and unfinished", id);
                }
                case Write.AddUndoPoint(var _, var point) ->
                    points.add(new Object[] {
                        id, point.number(), point.lines(), point.at().micros(), point.lastConsoleEntry()
                    });
                case Write.SaveSheet save -> sheets.add(save);
                case Write.HandIn(var _, var receipt) -> handIn(id, receipt);
                case Write.AddMark(var _, var m) -> added.add(withKeyLast(m, id));
                case Write.MoveMark(var _, var m) -> moved.add(withKeyLast(m, id));
                case Write.Spoil(var _, var l) -> {
                    flush(lines, typed, added, moved);
                    spoil(id, l);
                }
                case Write.BeginStretch(var attempt, var stretch, var left) -> {
                    flush(lines, typed, added, moved);
                    left.forEach(line -> leaveOut(id, line));
                    stretches.add(attempt, stretch);
                }
            }
        }
        flush(lines, typed, added, moved);
        batch(
                "insert into attempt_undo_point (attempt_id, point_no, line_count, at_micros, typed_no) values (?, ?, ?, ?, ?)",
                points);
        if (!sheets.isEmpty()) {
            SheetTables.write(batches, sheets);
        }
    }

    /// Writes what a commit with an unknown outcome may have stored already. A row with the same key and other
    /// content is still a duplicate.
    void writeAgain(List<Write> writes) {
        write(writes.stream()
                .filter(write -> !isStored(write))
                .map(write -> write instanceof Write.AddMark(var attempt, var mark)
                                && exists("attempt_mark", attempt, "mark_no = ?", mark.number())
                        ? new Write.MoveMark(attempt, mark)
                        : write)
                .toList());
    }

    private boolean isStored(Write write) {
        if (write instanceof Write.AddLine(var attempt, var line)) {
            return exists(
                    "attempt_line",
                    attempt,
                    "seq = ? and at_micros = ? and kind = ? and line = ?",
                    line.seq(),
                    line.at().micros(),
                    line.kind().name(),
                    line.text());
        }
        if (write instanceof Write.AddUndoPoint(var attempt, var point)) {
            return exists("attempt_undo_point", attempt, "point_no = ?", point.number());
        }
        return write instanceof Write.AddTyped(var attempt, var entry, var _)
                && exists(
                        "attempt_typed",
                        attempt,
                        "typed_no = ? and at_micros = ? and typed = ?",
                        entry.number(),
                        entry.at().micros(),
                        typed(entry));
    }

    private boolean exists(String table, AttemptId attempt, String condition, Object... values) {
        return sql.sql("select count(*) from " + table + " where attempt_id = ? and " + condition)
                        .param(attempt.value())
                        .params(values)
                        .query(Integer.class)
                        .single()
                > 0;
    }

    private static String typed(ConsoleEntry entry) {
        return StorableText.clean(entry.typed(), LONGEST_TYPED);
    }

    private void handIn(long id, Receipt receipt) {
        batches.update(
                "update attempt set handed_in_at = ?, handed_in_micros = ?, receipt = ? where id = ?",
                receipt.at().atOffset(ZoneOffset.UTC),
                receipt.time().micros(),
                receipt.code(),
                id);
    }

    private void flush(List<Object[]> lines, List<Object[]> typed, List<Object[]> added, List<Object[]> moved) {
        batch(
                "insert into attempt_line (attempt_id, seq, at_micros, kind, line, spoiled, typed) values (?, ?, ?, ?, ?, ?, ?)",
                lines);
        batch(
                "insert into attempt_typed (attempt_id, typed_no, at_micros, typed, unfinished) values (?, ?, ?, ?, ?)",
                typed);
        batch("""
                insert into attempt_mark (at_micros, line_count, event_count, fingerprint, reckoning, speed, running,
                why, marked_at, attempt_id, mark_no) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""", added);
        batch("""
                update attempt_mark set at_micros = ?, line_count = ?, event_count = ?, fingerprint = ?, reckoning = ?,
                speed = ?, running = ?, why = ?, marked_at = ? where attempt_id = ? and mark_no = ?""", moved);
    }

    private void batch(String statement, List<Object[]> rows) {
        if (!rows.isEmpty()) {
            batches.batchUpdate(statement, rows);
            rows.clear();
        }
    }

    private void leaveOut(long id, JournalLine line) {
        batches.update(
                "update attempt_line set spoiled = ? where attempt_id = ? and seq = ?",
                cut(line.spoiled()),
                id,
                line.seq());
    }

    private void spoil(long id, JournalLine line) {
        leaveOut(id, line);
        batches.update("delete from attempt_mark where attempt_id = ? and line_count >= ?", id, line.seq());
    }

    private static Object[] withKeyLast(Mark m, long id) {
        return new Object[] {
            m.at().micros(),
            m.lines(),
            m.events(),
            m.fingerprint().value(),
            m.reckoning(),
            m.pace().speed().name(),
            m.pace().running(),
            m.why().name(),
            m.wall().atOffset(ZoneOffset.UTC),
            id,
            m.number()
        };
    }

    private static String cut(String fault) {
        return StorableText.clean(fault, LONGEST_FAULT);
    }

    private static JournalLine line(ResultSet row, int number) throws SQLException {
        return new JournalLine(
                row.getLong("seq"),
                new SimTime(row.getLong("at_micros")),
                JournalLine.Kind.valueOf(row.getString("kind")),
                row.getString("line"),
                row.getString("spoiled"),
                // The commands of a loop share one text.
                row.getString("typed").intern());
    }

    private static Mark mark(ResultSet row, int number) throws SQLException {
        return new Mark(
                row.getLong("mark_no"),
                new SimTime(row.getLong("at_micros")),
                row.getLong("line_count"),
                row.getLong("event_count"),
                new Fingerprint(row.getLong("fingerprint")),
                row.getInt("reckoning"),
                new Pace(Speed.valueOf(row.getString("speed")), row.getBoolean("running")),
                Mark.Why.valueOf(row.getString("why")),
                row.getObject("marked_at", OffsetDateTime.class).toInstant());
    }
}
