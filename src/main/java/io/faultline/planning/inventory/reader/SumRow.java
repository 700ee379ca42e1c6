package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Finds a row of totals by its figures, whatever its label and language.
final class SumRow {
    /// In a shorter list, a real VM is often as large as the others together.
    private static final int MIN_ROWS_TO_ASK = 5;

    private static final List<ToLongFunction<InventoryVm>> FIGURES = List.of(
            vm -> Objects.requireNonNullElse(vm.memoryBytes(), 0L),
            vm -> Objects.requireNonNullElse(vm.processors(), 0),
            vm -> Objects.requireNonNullElse(vm.disks().provisionedBytes(), 0L));

    private SumRow() {}

    /// Reports a first or last row in which at least two figures, and all that it has, are the sums of the others.
    static void check(List<InventoryVm> rows, Consumer<String> warning, Consumer<String> doubt) {
        if (rows.size() > 2) {
            Stream.of(rows.getFirst(), rows.getLast())
                    .filter(row -> isSum(row, rows))
                    .forEach(
                            row -> (rows.size() < MIN_ROWS_TO_ASK || hasCommonSize(row) ? warning : doubt)
                                    .accept(
                                            "The sizes of " + ImportNotes.quote(row.name())
                                                    + " are the sums of the other rows. If it is a row of totals, delete it or name it Total."));
        }
    }

    /// Returns whether the memory is a power of two, as for one VM of 16 GB beside four of 4 GB.
    private static boolean hasCommonSize(InventoryVm row) {
        return Long.bitCount(Objects.requireNonNullElse(row.memoryBytes(), 0L)) == 1;
    }

    private static boolean isSum(InventoryVm row, List<InventoryVm> rows) {
        var stated =
                FIGURES.stream().filter(figure -> figure.applyAsLong(row) > 0).toList();
        return stated.size() > 1
                && stated.stream().allMatch(figure -> {
                    double own = (double) figure.applyAsLong(row);
                    double others =
                            rows.stream().mapToLong(figure).asDoubleStream().sum() - own;
                    // Totals are often rounded.
                    return Math.abs(own - others) <= own / 100;
                });
    }
}
