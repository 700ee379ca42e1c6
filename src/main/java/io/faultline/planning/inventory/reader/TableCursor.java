package io.faultline.planning.inventory.reader;

import io.faultline.source.table.SourceTable;
import io.faultline.source.table.TableRow;
import io.faultline.source.table.TextTables;
import io.faultline.units.Units;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the rows below a header. A value that cannot be read becomes unknown, with a note that names its row and
/// column. Every method accepts [TableHeader#ABSENT] and then returns unknown.
final class TableCursor {

    private static final int LONGEST_TEXT = 400;
    private static final int MAX_COUNT = 4_096;
    private static final String LEFT_OUT = " The row is left out.";
    private static final String MALFORMED = "A quotation mark is misplaced, or the row is too long." + LEFT_OUT;
    private static final String AS_UNKNOWN = " The value is treated as unknown.";
    private static final Pattern WHOLE_WITH_DECIMALS = Pattern.compile("\\d[.,]0{1,2}");
    private static final Pattern LABELED_TOTAL =
            Pattern.compile("(?i)(sub|grand )?totals?( ?[:(].*| (vms?|servers?|resources|[0-9].*))|.* (sub)?totals?:?");
    private static final Pattern COUNT_OR_DASH = Pattern.compile("\\d+( .*)?|[-–—]+");
    private static final Pattern COMMENT = Pattern.compile("#.*|.* .*|\\p{Punct}+");
    private static final Set<String> UNKNOWN =
            Set.of("", "-", "--", "–", "—", "?", "n/a", "na", "n.a.", "null", "none", "unknown", "tbd");
    private static final Set<String> TOTALS =
            Set.of("total", "totals", "grandtotal", "subtotal", "sum", "summe", "gesamt");

    /// The plausible range of a size. A value outside it almost always has another unit.
    enum Measure {
        MEMORY(2L << 20, 256L << 40),
        DISK(1, 16L << 50),
        WRITE_RATE(0, 1L << 40);

        private final long least;
        private final long most;

        Measure(long least, long most) {
            this.least = least;
            this.most = most;
        }
    }

    /// @param whole whether the tool writes only whole numbers into it
    record SizeColumn(int index, Measure measure, SizeUnit unit, boolean whole) {}

    private final SourceTable table;
    private final TableHeader header;
    private final ImportNotes notes;
    private final int maxRows;
    private final Set<Integer> sizeColumns = new TreeSet<>();
    private TableRow row = TableRow.of(0, List.of());
    private int rows;
    private @Nullable Set<Character> decimalSigns;

    /// @param maxRows what earlier tables have left of [InventoryLimits#ROWS]
    TableCursor(SourceTable table, TableHeader header, ImportNotes notes, int maxRows) {
        this.table = table;
        this.header = header;
        this.notes = notes;
        this.maxRows = maxRows;
    }

    String label() {
        return table.label();
    }

    TableHeader header() {
        return header;
    }

    TablePreview preview() {
        return MappedTable.below(header, table, table.head()).preview();
    }

    int rowsRead() {
        return rows;
    }

    int column(String... names) {
        return header.find(names);
    }

    /// Declares a column of sizes. Call it before [#forEachRow], because these columns decide the decimal sign.
    SizeColumn sizeColumn(Measure measure, SizeUnit unit, boolean whole, String... names) {
        int index = header.find(names);
        if (index != TableHeader.ABSENT) {
            sizeColumns.add(index);
        }
        return new SizeColumn(index, measure, unit, whole);
    }

    /// Moves to each row that describes an object, and passes on the object's name. Without a name column, rows are
    /// named by their number.
    void forEachRow(int nameColumn, Consumer<String> receiver) {
        table.rows()
                .scan(
                        next -> {
                            if (next.number() > header.row() && !isRule(next)) {
                                row = next;
                                if (++rows > maxRows) {
                                    throw InventoryLimits.exceeded(
                                            label(),
                                            "The inventory has more than " + Units.count(InventoryLimits.ROWS)
                                                    + " rows.");
                                }
                                if (nameColumn == TableHeader.ABSENT) {
                                    if (isUnnamedEntry()) {
                                        receiver.accept("VM-" + row.number());
                                    }
                                } else if (isEntry(nameColumn)) {
                                    receiver.accept(text(nameColumn));
                                }
                            }
                            return true;
                        },
                        number -> notes.addForRow(MALFORMED, RowNote.of(label(), number, "", MALFORMED, List.of())));
        if (rows == 0) {
            noteTable("There are no rows below the header.");
        }
    }

    /// Returns whether a row has only dashes or similar characters.
    static boolean isRule(TableRow row) {
        return IntStream.range(0, row.size())
                        .mapToObj(row::text)
                        .allMatch(text -> text.isEmpty() || TextTables.isRule(text))
                && !row.isBlank();
    }

    private boolean isUnnamedEntry() {
        List<String> values =
                row.texts().stream().filter(text -> !text.isEmpty()).toList();
        if (values.size() < 2 || isTotal(values.getFirst())) {
            note(0, "This is taken as a comment or a row of totals." + LEFT_OUT);
            return false;
        }
        return !repeatsHeader();
    }

    private static boolean isTotal(String name) {
        return name.length() < 30
                && (TOTALS.contains(TableHeader.key(name))
                        || LABELED_TOTAL.matcher(name).matches());
    }

    static boolean isPlaceholder(String text) {
        return UNKNOWN.contains(text.toLowerCase(Locale.ROOT));
    }

    boolean isReadAsSize(String heading) {
        return sizeColumns.contains(column(heading));
    }

    private boolean isEntry(int nameColumn) {
        String name = row.text(nameColumn);
        int width = header.titles().size();
        if (name.startsWith("#TYPE ") || (name.equals(header.titles().get(nameColumn)) && repeatsHeader())) {
            return false;
        }
        if (name.isEmpty()) {
            note(nameColumn, "The name is empty." + LEFT_OUT);
        } else if (isTotal(name)) {
            noteValue(nameColumn, "is taken as a row of totals." + LEFT_OUT);
        } else if (nameColumn > 0
                && isTotal(row.text(0))
                && COUNT_OR_DASH.matcher(name).matches()) {
            noteValue(0, "is taken as a row of totals." + LEFT_OUT);
        } else if (width > 1 && isOnlyValue(nameColumn) && COMMENT.matcher(name).matches()) {
            noteValue(nameColumn, "is taken as a comment, because the row has no other value." + LEFT_OUT);
        } else if (table.delimited() && width < InventoryLimits.COLUMNS && hasValueFrom(width)) {
            note(
                    nameColumn,
                    "The row has " + row.size() + " values for " + width
                            + " columns. A value that contains the separator needs quotation marks." + LEFT_OUT);
        } else {
            if (table.delimited()
                    && row.size() < width
                    && !header.titles().get(row.size()).startsWith("Column ")) {
                note(row.size(), "The row ends before this column. The missing values are unknown.");
            }
            return true;
        }
        return false;
    }

    private boolean repeatsHeader() {
        return header.titles().size() == 1
                || row.texts().stream().filter(header.titles()::contains).count() > 1;
    }

    private boolean isOnlyValue(int column) {
        return IntStream.range(0, row.size())
                .allMatch(other -> other == column || row.text(other).isEmpty());
    }

    private boolean hasValueFrom(int first) {
        return IntStream.range(first, row.size())
                .anyMatch(column -> !row.text(column).isEmpty());
    }

    String text(int column) {
        String text = column == TableHeader.ABSENT ? "" : row.text(column);
        return text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) : text;
    }

    /// Returns the cell in lower case and `2.0` as `2`, or an empty text for a placeholder such as `n/a`.
    String word(int column) {
        String word = text(column).toLowerCase(Locale.ROOT);
        if (word.length() > 2
                && word.endsWith("0")
                && WHOLE_WITH_DECIMALS.matcher(word).matches()) {
            return word.substring(0, 1);
        }
        return UNKNOWN.contains(word) ? "" : word;
    }

    /// Returns the name of another object, or an empty text for a placeholder such as `n/a`.
    String reference(int column) {
        return word(column).isEmpty() ? "" : text(column);
    }

    /// Reads a truth value, also as a localized Excel saves it.
    @Nullable
    Boolean flag(int column) {
        return switch (word(column)) {
            case "" -> null;
            case "true", "yes", "y", "1", "wahr", "vrai", "verdadero", "vero", "waar", "ja" -> true;
            case "false", "no", "n", "0", "falsch", "faux", "falso", "onwaar", "nein" -> false;
            default -> {
                unknown(column, "is neither True nor False.");
                yield null;
            }
        };
    }

    boolean isTrue(int column) {
        return Boolean.TRUE.equals(flag(column));
    }

    /// Returns a positive number of processors, sockets or cores.
    @Nullable
    Integer count(int column) {
        if (word(column).isEmpty()) {
            return null;
        }
        List<BigDecimal> meanings = number(column).meanings();
        double count = meanings.size() == 1 ? meanings.getFirst().doubleValue() : -1;
        if (count < 0 || count > MAX_COUNT || count != Math.rint(count)) {
            unknown(column, "is not a whole number from 1 to " + Units.count(MAX_COUNT) + ".");
            return null;
        }
        return count == 0 ? null : (int) count;
    }

    /// Returns a percentage or speed, rounded to a whole number from 0 to `most`.
    @Nullable
    Integer rounded(int column, int most) {
        if (word(column).isEmpty()) {
            return null;
        }
        List<BigDecimal> meanings = text(column).endsWith("%")
                ? CellNumber.parse(text(column).replace("%", "").strip()).meanings()
                : number(column).meanings();
        for (BigDecimal meaning : meanings.reversed()) {
            if (meaning.signum() >= 0 && meaning.doubleValue() <= most) {
                return Math.round(meaning.floatValue());
            }
        }
        unknown(column, "is not a number from 0 to " + Units.count(most) + ".");
        return null;
    }

    /// Returns a size in bytes. Zero is unknown, except for a write rate.
    @Nullable
    Long bytes(SizeColumn column) {
        return word(column.index()).isEmpty() ? null : bytes(column, number(column.index()));
    }

    /// Returns the bytes of a number that is a part of the column's cell.
    @Nullable
    Long bytes(SizeColumn column, CellNumber number) {
        int index = column.index();
        BigDecimal value = resolve(column, number);
        if (value == null || (value.signum() == 0 && column.measure() != Measure.WRITE_RATE)) {
            return null;
        }
        SizeUnit unit = number.unit().orElse(column.unit());
        double bytes = value.doubleValue() * unit.bytes();
        if (bytes < column.measure().least || bytes > column.measure().most) {
            unknown(index, "is out of range for a value in " + unit.title() + ".");
            return null;
        }
        if (number.isScientific()) {
            noteTable("Column " + title(index) + " has numbers in scientific notation, which may have been rounded.");
        }
        return Math.round(bytes);
    }

    private CellNumber number(int column) {
        return row.value(column) instanceof BigDecimal typed
                ? new CellNumber(List.of(typed), "", Optional.empty())
                : CellNumber.parse(row.text(column));
    }

    private @Nullable BigDecimal resolve(SizeColumn column, CellNumber number) {
        List<BigDecimal> meanings = number.meanings();
        if (meanings.isEmpty()) {
            unknown(column.index(), "is not a number.");
            return null;
        } else if (meanings.size() == 1) {
            return meanings.getFirst();
        }
        Set<Character> signs = decimalSigns();
        if (signs.size() == 1) {
            return number.withDecimalSign(signs.iterator().next());
        } else if (!table.delimited() && header.titles().get(column.index()).matches("Memory(Total)?GB")) {
            noteTable("Column " + title(column.index()) + " is read with three decimals, as PowerCLI prints it: "
                    + "1,024 is about 1 GB. Remove any thousands separators.");
            return meanings.getFirst();
        } else if (column.whole() && number.unit().isEmpty()) {
            noteTable("Column " + title(column.index()) + " holds whole numbers, so a point or comma before three "
                    + "digits is read as a thousands separator.");
            return meanings.getLast();
        }
        noteValue(
                column.index(),
                "ambiguous number",
                "could mean " + meanings.getFirst().stripTrailingZeros().toPlainString() + " or "
                        + meanings.getLast().toPlainString()
                        + ". Save the numbers without thousands separators and with at most two decimals."
                        + AS_UNKNOWN);
        return null;
    }

    /// Returns the decimal signs that the unambiguous sizes of this table prove.
    private Set<Character> decimalSigns() {
        if (decimalSigns == null) {
            Set<Character> signs = new TreeSet<>();
            table.rows()
                    .scan(
                            other -> {
                                for (int column : sizeColumns) {
                                    if (other.number() > header.row() && other.value(column) instanceof String) {
                                        CellNumber.parse(other.text(column))
                                                .decimalSign()
                                                .ifPresent(signs::add);
                                    }
                                }
                                return other.number() < InventoryLimits.ROWS;
                            },
                            _ -> {});
            decimalSigns = signs;
        }
        return decimalSigns;
    }

    private void unknown(int column, String reason) {
        noteValue(column, reason + AS_UNKNOWN);
    }

    /// Adds a note that begins with the quoted cell.
    void noteValue(int column, String predicate) {
        noteValue(column, predicate, predicate);
    }

    private void noteValue(int column, String cause, String predicate) {
        String value = ImportNotes.quote(text(column));
        notes.addForRow(
                cause, RowNote.of(label(), row.number(), title(column), value + " " + predicate, List.of(value)));
    }

    void note(int column, String message) {
        notes.addForRow(message, RowNote.of(label(), row.number(), title(column), message, List.of()));
    }

    void noteTable(String message) {
        notes.add(label() + ": " + message);
    }

    private String title(int column) {
        return ImportNotes.quote(header.titles().get(column));
    }
}
