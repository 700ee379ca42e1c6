package io.faultline.console.interpreter;

import io.faultline.console.ShellError;
import io.faultline.console.ShellFailure;
import io.faultline.console.Variables;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.ErrorRecords;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.values.Growing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What comes of a call besides what it gives: `-ErrorAction`, `-ErrorVariable` and `-OutVariable` say it, and
/// `$ErrorActionPreference` for those that do not.
final class Aftermath {
    private static final String ERROR_VARIABLE = "ErrorVariable";

    private final Variables variables;
    private boolean begun;

    Aftermath(Variables variables) {
        this.variables = variables;
    }

    private String action(Call call) {
        return call.text(CommonParameters.ERROR_ACTION)
                .orElseGet(() -> Cells.text(variables.get("ErrorActionPreference")));
    }

    /// Whether the first error ends the statement, and can be caught.
    boolean stops(Call call) {
        return action(call).equalsIgnoreCase("Stop");
    }

    /// @param before errors that came through the pipe, and are told in any case
    Listing of(Call call, Listing found, List<ShellError> before) {
        keep(call, "OutVariable", () -> found.rows().stream().map(Objects::value));
        Listing told = found.errors().isEmpty() && before.isEmpty() && !call.has(ERROR_VARIABLE)
                ? found
                : errors(call, found, before);
        begun = true;
        return told;
    }

    private Listing errors(Call call, Listing found, List<ShellError> before) {
        Budget.work((long) found.errors().size() * before.size() / 16);
        List<ShellError> own = found.errors().stream()
                .filter(error -> before.stream().noneMatch(known -> known == error))
                .toList();
        String action = action(call);
        if (!action.equalsIgnoreCase("Ignore")) {
            own.forEach(variables.failures()::add);
        }
        keep(call, ERROR_VARIABLE, () -> own.stream().map(ErrorRecords::of));
        if (!own.isEmpty() && stops(call)) {
            throw new ShellFailure(own.getFirst());
        }
        boolean silent = action.equalsIgnoreCase("SilentlyContinue") || action.equalsIgnoreCase("Ignore");
        return silent ? new Listing(found.rows(), found.columns(), found.format(), before) : found;
    }

    /// With `+` before its name a variable keeps what it had; so it does for the next object of the same pipe.
    private void keep(Call call, String parameter, Supplier<Stream<? extends @Nullable Object>> values) {
        call.text(parameter).ifPresent(named -> {
            String name = named.replaceFirst("^\\+", "");
            boolean more = begun || named.startsWith("+");
            List<@Nullable Object> all = new ArrayList<>(more ? Objects.list(variables.get(name)) : List.of());
            values.get().forEach(all::add);
            variables.set(name, new Growing(all, false));
        });
    }
}
