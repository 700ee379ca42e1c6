package io.faultline.course.roster;

import io.faultline.account.person.PersonName;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Infers the columns of a table without a header row: an email address, one or two names, and perhaps an ID
/// number.
final class HeaderlessColumns {

    private static final int MAX_WIDTH = 4;

    private HeaderlessColumns() {}

    static Optional<Columns> infer(List<Row> rows) {
        int width = rows.stream().mapToInt(Row::width).max().orElse(0);
        if (width > MAX_WIDTH) {
            return Optional.empty();
        }
        List<Integer> emails = matching(rows, width, cell -> cell.contains("@"));
        List<Integer> ids = matching(rows, width, cell -> cell.matches("[^@\\s\\d]*+\\d[^@\\s]*+"));
        List<Integer> names = matching(rows, width, cell -> !cell.contains("@")).stream()
                .filter(column -> width == 2 || !ids.contains(column))
                .toList();
        int idCount = width == 2 ? 0 : ids.size();
        if (emails.size() != 1 || idCount > 1 || names.isEmpty() || names.size() > 2) {
            return Optional.empty();
        }
        if (1 + idCount + names.size() != width || (names.size() == 2 && !areNameParts(rows, names))) {
            return Optional.empty();
        }
        var places = new EnumMap<Column, Integer>(Column.class);
        places.put(Column.EMAIL, emails.getFirst());
        if (idCount == 1) {
            places.put(Column.STUDENT_ID, ids.getFirst());
        }
        if (names.size() == 1) {
            places.put(Column.NAME, names.getFirst());
        } else {
            int left = names.getFirst();
            int right = names.getLast();
            int email = emails.getFirst();
            boolean givenFirst = votes(rows, left, right, email) > votes(rows, right, left, email);
            places.put(Column.FIRST_NAME, givenFirst ? left : right);
            places.put(Column.LAST_NAME, givenFirst ? right : left);
        }
        return Optional.of(new Columns(places));
    }

    /// Returns the columns whose values all pass a test, apart from empty cells below the first row.
    private static List<Integer> matching(List<Row> rows, int width, Predicate<String> test) {
        return IntStream.range(0, width)
                .filter(column -> !rows.getFirst().cell(column).isEmpty())
                .filter(column ->
                        rows.stream().map(row -> row.cell(column)).allMatch(cell -> cell.isEmpty() || test.test(cell)))
                .boxed()
                .toList();
    }

    /// A column in which every value has several words holds whole names, so the other one is something else.
    private static boolean areNameParts(List<Row> rows, List<Integer> columns) {
        return columns.stream()
                .noneMatch(
                        column -> rows.stream().allMatch(row -> row.cell(column).contains(" ")));
    }

    /// Counts the addresses that suggest this order: `zoe@`, `zoe.adler@` or `zadler@`.
    private static long votes(List<Row> rows, int given, int family, int email) {
        return rows.stream()
                .filter(row -> {
                    String first = PersonName.keyOf(row.cell(given));
                    String last = PersonName.keyOf(row.cell(family));
                    String local = PersonName.keyOf(row.cell(email).replaceFirst("\\d*+@.*", ""));
                    return !first.isEmpty()
                            && List.of(first, first + last, first.charAt(0) + last)
                                    .contains(local);
                })
                .count();
    }
}
