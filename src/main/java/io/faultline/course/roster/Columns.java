package io.faultline.course.roster;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Which cell of a line holds what.
record Columns(Map<Column, Integer> places) {

    /// Our files have it before what a spreadsheet would take for a formula.
    private static final Pattern OUR_APOSTROPHE = Pattern.compile("^'(?=\\s*[=+\\-@])");

    /// One name a line.
    static final Columns PLAIN = new Columns(Map.of(Column.NAME, 0));

    static final Columns RECIPIENTS = new Columns(Map.of(Column.NAME, 0, Column.EMAIL, 1));

    /// As a heading names them.
    static Columns of(Row heading) {
        var places = new EnumMap<Column, Integer>(Column.class);
        var ranks = new EnumMap<Column, Integer>(Column.class);
        for (int i = 0; i < heading.cells().size(); i++) {
            var known = Column.known(heading.cell(i));
            if (known.isPresent()
                    && known.get().rank() < ranks.getOrDefault(known.get().column(), Integer.MAX_VALUE)) {
                places.put(known.get().column(), i);
                ranks.put(known.get().column(), known.get().rank());
            }
        }
        boolean canvas = places.containsKey(Column.LISTED_NAME) || ranks.getOrDefault(Column.CANVAS_ID, 0) > 0;
        if (!canvas && places.containsKey(Column.CANVAS_ID)) {
            int index = places.remove(Column.CANVAS_ID);
            places.putIfAbsent(Column.STUDENT_ID, index);
        }
        boolean halfNamed = places.containsKey(Column.FIRST_NAME) && !places.containsKey(Column.LAST_NAME);
        if (halfNamed && places.containsKey(Column.NAME)) {
            places.put(Column.LAST_NAME, Objects.requireNonNull(places.remove(Column.NAME)));
        }
        return new Columns(places);
    }

    /// Returns the usual headings of the columns, from left to right.
    String headings() {
        return places.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(place -> place.getKey().heading())
                .collect(Collectors.joining(", "));
    }

    boolean isEmpty() {
        return places.isEmpty();
    }

    boolean has(Column column) {
        return places.containsKey(column);
    }

    boolean haveNames() {
        return places.keySet().stream().anyMatch(Column::isName);
    }

    String cell(Row row, Column column) {
        var index = places.get(column);
        return index == null ? "" : OUR_APOSTROPHE.matcher(row.cell(index)).replaceFirst("");
    }
}
