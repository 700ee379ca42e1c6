package io.faultline.console.rows;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.SizeEstimator;
import io.faultline.console.budget.ValueHolder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What flows through a pipe.
///
/// @param columns what to show; empty means what the kind shows
/// @param format  how to show it, when somebody said so
/// @param errors  what went wrong beside it: PowerShell goes on after such errors
public record Listing(List<Row> rows, List<Column> columns, Rows.Format format, List<ShellError> errors)
        implements ValueHolder {
    public Listing {
        Budget.allocate(SizeEstimator.shallow(rows) + SizeEstimator.shallow(errors));
        rows = List.copyOf(rows);
        columns = List.copyOf(columns);
        errors = List.copyOf(errors);
    }

    public static Listing of(List<Row> rows) {
        return new Listing(rows, List.of(), Rows.Format.AUTO, List.of());
    }

    public static Listing of(List<Row> rows, List<ShellError> errors) {
        return new Listing(rows, List.of(), Rows.Format.AUTO, errors);
    }

    /// True when that property of what the real cmdlet gives is what stands here.
    public boolean isUnder(String property) {
        return Arrays.stream(Kind.values()).anyMatch(kind -> isUnder(kind, property))
                && rows.stream().allMatch(row -> isUnder(row.kind(), property));
    }

    private static boolean isUnder(Kind kind, String property) {
        return !property.isEmpty() && kind.property().equalsIgnoreCase(property);
    }

    /// Whether one table can show both.
    public boolean isLike(Listing next) {
        return !rows.isEmpty()
                && !next.rows.isEmpty()
                && rows.getLast().kind() == next.rows.getFirst().kind()
                && isTable() == next.isTable()
                && rows.getLast()
                        .values()
                        .keySet()
                        .equals(next.rows.getFirst().values().keySet())
                && format == Rows.Format.AUTO
                && format == next.format
                && columns.equals(next.columns);
    }

    /// One of several that are alike.
    public static Listing joined(List<Listing> alike) {
        return new Listing(
                alike.stream().flatMap(one -> one.rows.stream()).toList(),
                alike.getFirst().columns,
                alike.getFirst().format,
                alike.stream().flatMap(one -> one.errors.stream()).toList());
    }

    public Listing with(List<Row> next) {
        return new Listing(next, columns, format, errors);
    }

    public Listing shown(List<Column> next, Rows.Format how) {
        return new Listing(rows, next, how, errors);
    }

    /// What hashtables have in them, when they are all that there is.
    public Listing opened() {
        return isTable()
                ? with(rows.stream()
                        .flatMap(row ->
                                Objects.entries((Map<?, ?>) java.util.Objects.requireNonNull(Objects.value(row)))
                                        .stream())
                        .toList())
                : this;
    }

    private boolean isTable() {
        return !rows.isEmpty() && rows.stream().allMatch(row -> Objects.value(row) instanceof Map<?, ?>);
    }

    /// PowerShell shows four properties and fewer side by side, more below each other.
    public Rows show() {
        List<Column> shown = !columns.isEmpty() ? columns : defaults();
        if (format == Rows.Format.AUTO
                && columns.isEmpty()
                && rows.stream().anyMatch(row -> row.kind() == Kind.VALIDATION)) {
            return Rendering.of(rows, shown, Rows.Format.REPORT, errors);
        }
        if (format == Rows.Format.AUTO
                && !rows.isEmpty()
                && rows.stream().allMatch(row -> row.kind() == Kind.EXPANDED)) {
            return Rendering.of(rows, shown, Rows.Format.VALUES, errors);
        }
        boolean list = format == Rows.Format.LIST
                || (format == Rows.Format.AUTO
                        && (columns.isEmpty()
                                        && rows.stream()
                                                .anyMatch(row -> row.kind().isList())
                                || shown.size() > 4 && rows.stream().anyMatch(this::isFree)));
        return Rendering.of(rows, shown, list ? Rows.Format.LIST : Rows.Format.TABLE, errors);
    }

    private List<Column> defaults() {
        return rows.isEmpty() ? List.of() : columnsOf(rows.getFirst());
    }

    public static List<Column> columnsOf(Row row) {
        return row.kind().columns().isEmpty()
                ? row.values().keySet().stream().map(Column::of).toList()
                : row.kind().columns(row);
    }

    private boolean isFree(Row row) {
        return row.kind().columns().isEmpty();
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(rows());
        visitor.accept(errors());
    }

    @Override
    public long ownBytes() {
        return SizeEstimator.shallow(List.of());
    }
}
