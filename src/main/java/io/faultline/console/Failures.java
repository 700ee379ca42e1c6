package io.faultline.console;

import io.faultline.console.budget.Budget;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.ErrorRecords;
import io.faultline.console.values.Growing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What went wrong in a console: `$Error`, the latest first, and `$?`.
public final class Failures implements ValueHolder {
    private static final int MOST = 256;

    private final Growing records = new Growing(List.of(), false);
    private final Deque<ShellError> told = new ArrayDeque<>();
    private int count;
    private boolean well = true;

    /// That it is told again counts once.
    public void add(ShellError error) {
        well = false;
        Budget.work(told.size() / 4);
        if (told.stream().noneMatch(known -> known == error)) {
            records.addFirst(Budget.scoped(() -> ErrorRecords.of(error)));
            count++;
            told.addFirst(error);
            if (told.size() > MOST) {
                told.removeLast();
            }
            if (records.size() > MOST) {
                records.removeLast();
            }
        }
    }

    /// How many there were so far.
    public int count() {
        return count;
    }

    /// A statement is done, and something may have gone wrong since.
    public void done(int before) {
        well = count == before;
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(records);
        visitor.accept(told);
    }

    boolean isWell() {
        return well;
    }

    Growing records() {
        return records;
    }
}
