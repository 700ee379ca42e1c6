package io.faultline.ui.lab.map;

import io.faultline.eventlog.LogEntry;
import io.faultline.eventlog.Message;
import io.faultline.fabric.HostId;
import io.faultline.ui.lab.words.Levels;
import io.faultline.ui.lab.words.Moments;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Entries of the event logs as rows, in the columns of Event Viewer.
final class LogRows {
    private LogRows() {}

    static List<ListColumn> columns() {
        return List.of(
                ListColumn.fixed("Level", 112),
                ListColumn.fixed("Date and Time", 84),
                ListColumn.fixed("Source", 124),
                ListColumn.fixed("Event ID", 64),
                ListColumn.fixed("Computer", 84),
                new ListColumn("General", 180, 1));
    }

    /// @param newest the newest first; the key of a row begins with the number of the event that it tells of
    static List<ListRow> of(List<LogEntry> newest, LocalTime startsAt) {
        List<ListRow> rows = new ArrayList<>();
        for (LogEntry entry : newest) {
            Message message = entry.message();
            ListCell level = new ListCell(
                    message.level().toString(),
                    Optional.of(Levels.mark(message.level())),
                    Levels.tone(message.level()),
                    false);
            rows.add(ListRow.of(
                    entry.cause() + " " + entry.hashCode(),
                    level,
                    ListCell.figure(Moments.timeOfDay(entry.at(), startsAt)),
                    ListCell.text(message.source()),
                    ListCell.figure(Integer.toString(message.id())),
                    ListCell.text(entry.hosts().stream().map(HostId::name).collect(Collectors.joining(", "))),
                    ListCell.text(entry.text())));
        }
        return rows;
    }

    static long cause(ListRow row) {
        return Long.parseLong(row.key().split(" ", 2)[0]);
    }
}
