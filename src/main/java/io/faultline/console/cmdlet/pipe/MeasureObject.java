package io.faultline.console.cmdlet.pipe;

import io.faultline.console.Rows;
import io.faultline.console.ShellError;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Compare;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.values.Numeric;
import io.faultline.console.values.Texts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.StringTokenizer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts, and sums up one property.
final class MeasureObject {
    private static final List<String> STATISTICS = List.of("Average", "Sum", "Maximum", "Minimum", "StandardDeviation");

    private MeasureObject() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "Measure-Object",
                Module.UTILITY,
                "Counts objects and calculates the sum, average, minimum or maximum of a property.",
                "Get-VM | Measure-Object MemoryAssigned -Sum",
                (Body.Filter) MeasureObject::apply,
                PipeCmdlets.property(),
                Parameter.flag("Average", "Calculates the average value."),
                Parameter.flag("StandardDeviation", "Calculates the sample standard deviation (PowerShell 7)."),
                Parameter.flag("AllStats", "Calculates all statistics (PowerShell 7)."),
                Parameter.flag("Line", "Counts the lines of text."),
                Parameter.flag("Word", "Counts the words."),
                Parameter.flag("Character", "Counts the characters."),
                Parameter.flag("Sum", "Calculates the sum of the values."),
                Parameter.flag("Maximum", "Returns the maximum value."),
                Parameter.flag("Minimum", "Returns the minimum value."));
    }

    private static Listing apply(Call call, Listing input) {
        List<Chosen> chosen = Chosen.of(call, "Property", input);
        List<ShellError> errors = new ArrayList<>(input.errors());
        List<Row> rows = chosen.isEmpty()
                ? List.of(measure(call, input.rows().stream().map(Objects::value), null, errors))
                : chosen.stream()
                        .filter(one -> input.rows().isEmpty()
                                || one.block() != null
                                || input.rows().stream()
                                        .anyMatch(
                                                row -> row.kind() != Kind.SELECTED || row.spelled(one.label()) != null))
                        .map(one -> measure(call, input.rows().stream().map(one::value), one.label(), errors))
                        .toList();
        return new Listing(rows, List.of(), countsText(call) ? Rows.Format.TABLE : Rows.Format.LIST, errors);
    }

    private static boolean countsText(Call call) {
        return call.has("Line") || call.has("Word") || call.has("Character");
    }

    private static Row measure(
            Call call, Stream<@Nullable Object> all, @Nullable String property, List<ShellError> errors) {
        List<Object> values =
                Budget.track(all.filter(java.util.Objects::nonNull).toList());
        if (countsText(call)) {
            List<String> texts = values.stream()
                    .map(one -> Budget.track(Texts.scanned(Cells.expanded(one))))
                    .toList();
            return Row.of(Kind.MEASURE)
                    .with(
                            "Lines",
                            call.has("Line")
                                    ? texts.stream().flatMap(String::lines).count()
                                    : null)
                    .with(
                            "Words",
                            call.has("Word")
                                    ? texts.stream()
                                            .mapToLong(text -> new StringTokenizer(text).countTokens())
                                            .sum()
                                    : null)
                    .with(
                            "Characters",
                            call.has("Character")
                                    ? texts.stream().mapToLong(String::length).sum()
                                    : null)
                    .with("Property", property);
        }
        Row row = Row.of(Kind.MEASURE).with("Count", values.size());
        List<Object> invalid =
                Stream.of("Sum", "Average", "StandardDeviation", "AllStats").anyMatch(call::has)
                        ? values.stream().filter(one -> !isNumeric(one)).toList()
                        : List.of();
        for (Object one : invalid) {
            errors.add(call.fails(
                            ShellError.Kind.PARAMETER,
                            "NonNumericInputObject",
                            "NonNumericInputObject",
                            "Input object \"" + Cells.text(one) + "\" is not numeric.",
                            "")
                    .error());
        }
        for (String statistic : STATISTICS) {
            row.with(
                    statistic,
                    (call.has(statistic) || call.has("AllStats")) && !values.isEmpty() && invalid.isEmpty()
                            ? calculate(statistic, values)
                            : null);
        }
        if (values.isEmpty() && property == null && call.has("Sum")) {
            row.with("Sum", 0.0);
        }
        return row.with("Property", property);
    }

    private static Object calculate(String statistic, List<Object> values) {
        Budget.work(values.size());
        if (!values.stream().allMatch(MeasureObject::isNumeric)) {
            return statistic.equals("Maximum")
                    ? Collections.max(values, Compare.ORDER)
                    : Collections.min(values, Compare.ORDER);
        }

        DoubleSummaryStatistics found =
                values.stream().mapToDouble(Numeric::number).summaryStatistics();
        return switch (statistic) {
            case "Average" -> found.getAverage();
            case "StandardDeviation" -> {
                double squares = values.stream()
                        .mapToDouble(one -> Numeric.number(one) - found.getAverage())
                        .map(distance -> distance * distance)
                        .sum();
                yield values.size() < 2 ? 0.0 : Math.sqrt(squares / (values.size() - 1));
            }
            case "Sum" -> found.getSum();
            case "Maximum" -> found.getMax();
            default -> found.getMin();
        };
    }

    private static boolean isNumeric(Object value) {
        return !(value instanceof Duration) && Compare.number(value).isPresent();
    }
}
