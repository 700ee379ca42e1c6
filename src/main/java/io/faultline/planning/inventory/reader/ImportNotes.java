package io.faultline.planning.inventory.reader;

import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Collects the notes of an import. Notes on whole files come first, so that many bad rows cannot displace them.
final class ImportNotes {

    static final int MAX_NOTES = 50;

    private static final int LONGEST_QUOTE = 40;

    private final Set<String> general = new LinkedHashSet<>();
    private final Map<List<String>, RowNote> rows = new LinkedHashMap<>();
    private int omitted;

    /// Adds a note, unless it is there already.
    void add(String note) {
        if (general.size() < 2 * MAX_NOTES) {
            general.add(note);
        } else if (!general.contains(note)) {
            omitted++;
        }
    }

    /// Adds a note on a row, or counts the row in the note that has the same table, column and cause.
    void addForRow(String cause, RowNote note) {
        List<String> key = List.of(note.table(), note.column(), cause);
        if (rows.size() < MAX_NOTES || rows.containsKey(key)) {
            rows.merge(key, note, RowNote::plus);
        } else {
            omitted++;
        }
    }

    ImportNotes copy() {
        var copy = new ImportNotes();
        copy.general.addAll(general);
        copy.rows.putAll(rows);
        copy.omitted = omitted;
        return copy;
    }

    List<String> toList() {
        List<String> all = new ArrayList<>(general);
        rows.values().forEach(note -> all.add(note.text()));
        if (omitted > 0) {
            all.add("Further notes that are not shown: " + Units.count(omitted) + ".");
        }
        return all;
    }

    /// Returns the start of a value in quotation marks, on one line.
    static String quote(String value) {
        String shown = value.length() > LONGEST_QUOTE ? value.substring(0, LONGEST_QUOTE) + "…" : value;
        return "'" + shown.replaceAll("[\\p{Cc}\\p{Cs}]", " ") + "'";
    }

    /// Quotes the first values, and counts the others.
    static String quoteAll(Collection<String> values, int most) {
        return values.stream().limit(most).map(ImportNotes::quote).collect(Collectors.joining(", "))
                + (values.size() > most ? " and " + Units.count(values.size() - most) + " more" : "");
    }
}
