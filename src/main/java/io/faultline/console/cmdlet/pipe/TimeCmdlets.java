package io.faultline.console.cmdlet.pipe;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Moments;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.cmdlet.ScriptBlock;
import io.faultline.console.rows.DateFormat;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.values.Faults;
import io.faultline.console.values.Times;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The time on the clock of the fabric, and lengths of time.
public final class TimeCmdlets {
    private TimeCmdlets() {}

    public static List<Cmdlet> all() {
        return List.of(
                Cmdlet.of(
                        "Get-Date",
                        Module.UTILITY,
                        "Gets the simulated date and time. Every simulation starts on Monday, June 1, 2026, in UTC.",
                        "Get-Date",
                        (Body.EachObject) TimeCmdlets::date,
                        Parameter.expression(
                                        "Date",
                                        "Specifies a time to use instead of the current time, such as 22:00, 'Day 2 22:00' or '2026-06-02 22:00'.")
                                .at(0),
                        field("Year", 1, 9999),
                        field("Month", 1, 12),
                        field("Day", 1, 31),
                        field("Hour", 0, 23),
                        field("Minute", 0, 59),
                        field("Second", 0, 59),
                        field("Millisecond", 0, 999),
                        Parameter.of("Format", Names.OTHER, "Specifies a .NET format, such as 'yyyy-MM-dd HH:mm:ss'."),
                        Parameter.of("UFormat", Names.OTHER, "Specifies a UNIX format, such as %Y-%m-%d.")),
                Cmdlet.of(
                        "Measure-Command",
                        Module.UTILITY,
                        "Measures the simulated time that a script block takes.",
                        "Measure-Command { Get-VM }",
                        (Body.Query) TimeCmdlets::measure,
                        Parameter.expression("Expression", "Specifies the script block to run.")
                                .at(0)
                                .required()),
                Cmdlet.of(
                        "New-TimeSpan",
                        Module.UTILITY,
                        "Creates a TimeSpan object.",
                        "New-TimeSpan -Minutes 5",
                        (Body.Query) call -> said(span(call)),
                        Parameter.expression("Start", "Specifies the start of the time span.")
                                .at(0),
                        Parameter.expression(
                                        "End", "Specifies the end of the time span. The default is the current time.")
                                .at(1),
                        part("Days"),
                        part("Hours"),
                        part("Minutes"),
                        part("Seconds")));
    }

    private static Listing measure(Call call) {
        if (!(call.value("Expression") instanceof ScriptBlock block)) {
            throw Faults.operator(
                    "CannotConvertArgument", "Cannot bind parameter 'Expression'. Specify a script block.");
        }
        DateTime start = DateTime.now();
        block.run(null, _ -> {});
        return said(DateTime.now().since(start));
    }

    private static Parameter part(String name) {
        return Parameter.whole(
                name,
                Integer.MIN_VALUE,
                Integer.MAX_VALUE,
                "Specifies the number of " + name.toLowerCase(Locale.ROOT) + " in the time span.");
    }

    private static Parameter field(String name, int least, int most) {
        return Parameter.whole(name, least, most, "Replaces the " + name.toLowerCase(Locale.ROOT) + " of the date.");
    }

    private static Listing date(Call call, Listing input) {
        if (call.has("Format") && call.has("UFormat")) {
            throw call.oneSet();
        }
        DateTime date = input.rows().isEmpty()
                ? dateOrNow(call, "Date")
                : Times.toDate(Objects.value(input.rows().getFirst()));
        DateTime changed = date.at(withFields(call, date.local()));
        return said(call.text("Format")
                .<Object>map(format -> DateFormat.format(changed, fileFormat(format)))
                .or(() -> call.text("UFormat").map(format -> DateFormat.unix(changed, format)))
                .orElse(changed));
    }

    /// A day beyond the end of the month continues into the next one, as in PowerShell.
    private static LocalDateTime withFields(Call call, LocalDateTime date) {
        return LocalDate.of(valueOr(call, "Year", date.getYear()), valueOr(call, "Month", date.getMonthValue()), 1)
                .plusDays(valueOr(call, "Day", date.getDayOfMonth()) - 1L)
                .atTime(
                        valueOr(call, "Hour", date.getHour()),
                        valueOr(call, "Minute", date.getMinute()),
                        valueOr(call, "Second", date.getSecond()),
                        call.has("Millisecond") ? valueOr(call, "Millisecond", 0) * 1_000_000 : date.getNano());
    }

    private static int valueOr(Call call, String parameter, int otherwise) {
        return call.number(parameter).map(Number::intValue).orElse(otherwise);
    }

    private static String fileFormat(String format) {
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "filedate" -> "yyyyMMdd";
            case "filedateuniversal" -> "yyyyMMddZ";
            case "filedatetime" -> "yyyyMMddTHHmmssffff";
            case "filedatetimeuniversal" -> "yyyyMMddTHHmmssffffZ";
            default -> format;
        };
    }

    private static DateTime dateOrNow(Call call, String parameter) {
        return call.bound().containsKey(parameter) ? Moments.date(call, parameter) : Moments.dateTime(call, call.now());
    }

    private static Duration span(Call call) {
        if (call.has("Start") || call.has("End")) {
            return dateOrNow(call, "End").since(dateOrNow(call, "Start"));
        }
        return Times.ofSeconds(valueOr(call, "Days", 0) * 86_400.0
                + valueOr(call, "Hours", 0) * 3_600.0
                + valueOr(call, "Minutes", 0) * 60.0
                + valueOr(call, "Seconds", 0));
    }

    private static Listing said(@Nullable Object value) {
        return Listing.of(List.of(Objects.row(value)));
    }
}
