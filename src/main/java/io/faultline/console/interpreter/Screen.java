package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.budget.ValueHolder;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// What a script shows beside what its statements give: `Write-Host`, and mistakes inside of an expression. It knows
/// which statements are under way, one in the other: only the outermost are seen.
final class Screen implements ValueHolder {
    /// The characters of an error report besides its message.
    private static final long ERROR_DETAILS = 100;

    private final Budget budget;
    private final List<Listing> said = new ArrayList<>();
    private String begun = "";

    @Nullable
    Machine running;

    Screen(Budget budget) {
        this.budget = budget;
    }

    @Override
    public void visitValues(Consumer<@Nullable Object> visitor) {
        visitor.accept(said);
        visitor.accept(begun);
    }

    /// Counts error messages as output.
    void count(List<ShellError> errors) {
        budget.show(errors.stream()
                .mapToLong(error -> ERROR_DETAILS + error.text().length())
                .sum());
    }

    void say(Listing listing) {
        count(listing.errors());
        finish();
        said.add(listing);
    }

    /// `-NoNewline` keeps a line open.
    void write(Row row) {
        begun += Cells.text(row.get("Text"));
        budget.say(begun.length());
        if (!Boolean.TRUE.equals(row.get("NoNewline"))) {
            line();
        }
    }

    private void line() {
        said.add(Listing.of(List.of(Objects.row(begun))));
        begun = "";
    }

    void finish() {
        if (!begun.isEmpty()) {
            line();
        }
    }

    /// What was said since this was asked last.
    List<Listing> said() {
        List<Listing> all = List.copyOf(said);
        said.clear();
        return all;
    }
}
