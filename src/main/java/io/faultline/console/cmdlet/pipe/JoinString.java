package io.faultline.console.cmdlet.pipe;

import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Call;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Names;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.Cells;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.values.Operation;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Join-String of PowerShell 7.
final class JoinString {
    private JoinString() {}

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "Join-String",
                Module.UTILITY,
                "Combines objects into a single string (PowerShell 7).",
                "Get-VM | Join-String Name -Separator ', '",
                (Body.Filter) JoinString::join,
                Parameter.expression("Property", "Specifies the property or script block that gives each value.")
                        .at(0),
                Parameter.expression("Separator", "Specifies the text between the values.")
                        .at(1),
                Parameter.of("OutputPrefix", Names.OTHER, "Specifies the text before the result."),
                Parameter.of("OutputSuffix", Names.OTHER, "Specifies the text after the result."),
                Parameter.of("FormatString", Names.OTHER, "Specifies the format of each value, such as {0:N1}."),
                Parameter.flag("SingleQuote", "Encloses each value in single quotation marks."),
                Parameter.flag("DoubleQuote", "Encloses each value in double quotation marks."));
    }

    private static Listing join(Call call, Listing input) {
        if (Stream.of("FormatString", "SingleQuote", "DoubleQuote")
                        .filter(call::has)
                        .count()
                > 1) {
            throw call.oneSet();
        }
        List<Chosen> property = Chosen.of(call, "Property", input);
        String joined = Cells.joined(
                input.rows(),
                Operation.text(call.value("Separator")),
                row -> text(
                        call,
                        property.isEmpty()
                                ? Objects.value(row)
                                : property.getFirst().value(row)));
        String result = call.text("OutputPrefix").orElse("")
                + joined
                + call.text("OutputSuffix").orElse("");
        return Listing.of(List.of(Objects.row(result)), input.errors());
    }

    private static String text(Call call, @Nullable Object value) {
        if (call.has("FormatString")) {
            String format = call.text("FormatString").orElse("");
            return Operation.text(new Operation().of(format, "f", Collections.singletonList(value)));
        }
        String quote = call.has("SingleQuote") ? "'" : call.has("DoubleQuote") ? "\"" : "";
        return quote + Operation.text(value) + quote;
    }
}
