package io.faultline.console.cmdlet.pipe;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.CommandProcessor;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Output;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.rows.Wildcard;
import io.faultline.console.syntax.Span;
import io.faultline.console.values.Faults;
import io.faultline.console.values.Numeric;
import io.faultline.console.values.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// `Select-Object Name, State -First 3`. Chosen properties make new objects: they have no others.
final class SelectObject implements Body.Filter {
    private SelectObject() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "Select-Object",
                Module.UTILITY,
                "Selects objects or object properties.",
                "Get-VM | Select-Object Name, State -First 3",
                new SelectObject(),
                PipeCmdlets.property(),
                Parameter.of(
                        "ExpandProperty",
                        Names.OTHER,
                        "Specifies a property whose value is returned. If the value is a list, each item is returned separately."),
                Parameter.whole(
                        "First", 0, Integer.MAX_VALUE, "Specifies the number of objects to select from the beginning."),
                Parameter.whole(
                        "Last", 0, Integer.MAX_VALUE, "Specifies the number of objects to select from the end."),
                Parameter.whole(
                        "Skip", 0, Integer.MAX_VALUE, "Specifies the number of objects to skip at the beginning."),
                Parameter.whole(
                        "SkipLast", 0, Integer.MAX_VALUE, "Specifies the number of objects to skip at the end."),
                Parameter.expression("Index", "Specifies the zero-based positions of the objects to select."),
                Parameter.expression(
                        "ExcludeProperty", "Specifies the properties to exclude. Wildcards are permitted."),
                Parameter.flag("Unique", "Removes duplicates from the results."));
    }

    @Override
    public Listing apply(Call call, Listing input) {
        return project(call, input, placed(call, input.rows()));
    }

    @Override
    public CommandProcessor open(Call call, Output output) {
        boolean needsAll = call.has("Last") || call.has("SkipLast") || call.has("Index") || call.has("Unique");
        return needsAll ? Body.Filter.super.open(call, output) : new Streaming(call, output);
    }

    /// Passes objects on as they arrive, and stops the commands before it once `-First` is satisfied.
    private static final class Streaming implements CommandProcessor {
        private final Call call;
        private final Output output;
        private final boolean calculates;
        private int toSkip;
        private int toTake;

        Streaming(Call call, Output output) {
            this.call = call;
            this.output = output;
            boolean calculated = false;
            for (Object property : Objects.list(call.value("Property"))) {
                calculated |= !(property instanceof String);
            }
            this.calculates = calculated;
            this.toSkip = number(call, "Skip", 0);
            this.toTake = number(call, "First", Integer.MAX_VALUE);
        }

        @Override
        public void write(Listing input) {
            int from = Math.min(toSkip, input.rows().size());
            int count = Math.min(toTake, input.rows().size() - from);
            toSkip -= from;
            toTake -= count;
            List<Row> rows = input.rows().subList(from, from + count);
            if (calculates) {
                CommandProcessor.forEach(input.with(rows), row -> {
                    Listing one = input.with(List.of(row));
                    output.write(project(call, one, one.rows()));
                });
            } else {
                output.write(project(call, input, rows));
            }
            if (toTake == 0) {
                throw new InputComplete();
            }
        }
    }

    private static Listing project(Call call, Listing input, List<Row> rows) {
        Optional<String> expanded = call.text("ExpandProperty");
        if (expanded.isPresent()) {
            return input.isUnder(expanded.get())
                    ? input.with(rows)
                    : Listing.of(
                            unique(call, expanded(call, rows, expanded.get(), Chosen.of(call, "Property", input))),
                            input.errors());
        }
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        List<String> without = Objects.list(call.value("ExcludeProperty")).stream()
                .map(Cells::text)
                .toList();
        chosen.removeIf(one -> without.stream().anyMatch(pattern -> Wildcard.matches(pattern, one.label())));
        return chosen.isEmpty()
                ? input.with(unique(call, rows))
                : new Listing(unique(call, Chosen.rows(rows, chosen)), List.of(), Rows.Format.AUTO, input.errors());
    }

    private static List<Row> placed(Call call, List<Row> all) {
        if (call.has("Index")) {
            return Objects.list(call.value("Index")).stream()
                    .map(index -> (int) Numeric.number(index))
                    .filter(index -> index >= 0 && index < all.size())
                    .map(all::get)
                    .toList();
        }
        if (call.has("Last") && call.has("First")) {
            int skip = Math.min(all.size(), number(call, "Skip", 0));
            int first = (int) Math.min(all.size(), (long) skip + number(call, "First", 0));
            return Stream.concat(
                            all.subList(skip, first).stream(),
                            all.stream().skip(Math.max(first, all.size() - number(call, "Last", 0))))
                    .toList();
        }
        if (call.has("Last")) { // -Skip then counts from the end
            int end = Math.max(0, all.size() - number(call, "Skip", 0));
            return all.subList(Math.max(0, end - number(call, "Last", 0)), end);
        }
        List<Row> rows = all.subList(Math.min(all.size(), number(call, "Skip", 0)), all.size());
        rows = rows.subList(0, Math.max(0, rows.size() - number(call, "SkipLast", 0)));
        return rows.subList(0, Math.min(rows.size(), number(call, "First", Integer.MAX_VALUE)));
    }

    private static List<Row> unique(Call call, List<Row> rows) {
        Set<String> seen = new TreeSet<>();
        return call.has("Unique")
                ? rows.stream()
                        .filter(row -> seen.add(Texts.scanned(
                                Budget.scoped(() -> Cells.joined(row.values().values(), ", ", Cells::text)))))
                        .toList()
                : rows;
    }

    private static List<Row> expanded(Call call, List<Row> rows, String property, List<Chosen> beside) {
        List<Row> values = new ArrayList<>();
        for (Row row : rows) {
            String name = row.spelled(property);
            if (name == null && row.kind() == Kind.SELECTED) {
                throw call.fails(
                        ShellError.Kind.PARAMETER,
                        "ExpandPropertyNotFound",
                        "ExpandPropertyNotFound",
                        "Property \"" + property + "\" cannot be found.",
                        "");
            }
            for (Object one : Objects.list(Chosen.read(row, property))) {
                if (one instanceof Row object) {
                    beside.forEach(chosen -> object.with(chosen.label(), chosen.value(row)));
                    values.add(object);
                } else if (beside.stream().allMatch(chosen -> chosen.label().equalsIgnoreCase(property))) {
                    values.add(
                            one instanceof Map<?, ?>
                                    ? Objects.row(one)
                                    : Row.of(Kind.EXPANDED).with(name == null ? property : name, one));
                } else {
                    throw Faults.notModelled(
                            "Adding properties to an expanded value that is not an object", new Span("", 0, 0));
                }
            }
        }
        return values;
    }

    private static int number(Call call, String parameter, int otherwise) {
        return call.number(parameter).map(Number::intValue).orElse(otherwise);
    }
}
