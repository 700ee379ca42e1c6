package io.faultline.planning.inventory.reader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The header row of a table. Names match regardless of case, blanks and punctuation, and MiB matches MB.
final class TableHeader {

    /// The index of a column that the table does not have.
    static final int ABSENT = -1;

    private static final Pattern IGNORED = Pattern.compile("[^\\p{L}\\p{N}#%]");

    private final int row;
    private final List<String> titles = new ArrayList<>();
    private final Map<String, Integer> columns = new HashMap<>();

    /// @param row 0 for a table without a header
    TableHeader(int row, List<String> texts) {
        this.row = row;
        Set<String> taken = new HashSet<>();
        for (String text : texts) {
            int number = titles.size() + 1;
            String title = text.isEmpty() ? "Column " + number : text.replaceAll("\\s+", " ");
            columns.putIfAbsent(key(title), titles.size());
            titles.add(taken.add(title) ? title : title + " (column " + number + ")");
        }
    }

    static String key(String title) {
        return IGNORED.matcher(title.toLowerCase(Locale.ROOT))
                .replaceAll("")
                .replace("mib", "mb")
                .replace("gib", "gb")
                .replace("kib", "kb")
                .replace("tib", "tb");
    }

    int row() {
        return row;
    }

    /// Returns a unique, non-empty title for each column.
    List<String> titles() {
        return titles;
    }

    /// Returns the column of the first name that the table has, or [#ABSENT].
    int find(String... names) {
        for (String name : names) {
            int exact = titles.indexOf(name);
            int column = exact >= 0 ? exact : columns.getOrDefault(key(name), ABSENT);
            if (column != ABSENT) {
                return column;
            }
        }
        return ABSENT;
    }

    boolean hasAny(String... names) {
        return find(names) != ABSENT;
    }

    boolean hasAll(String... names) {
        return Stream.of(names).allMatch(this::hasAny);
    }
}
