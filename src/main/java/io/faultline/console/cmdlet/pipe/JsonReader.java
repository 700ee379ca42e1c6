package io.faultline.console.cmdlet.pipe;

import io.faultline.console.ShellFailure;
import io.faultline.console.budget.Budget;
import io.faultline.console.cmdlet.Body;
import io.faultline.console.cmdlet.Cmdlet;
import io.faultline.console.cmdlet.Module;
import io.faultline.console.cmdlet.Parameter;
import io.faultline.console.rows.DateParser;
import io.faultline.console.rows.DateTime;
import io.faultline.console.rows.Kind;
import io.faultline.console.rows.Listing;
import io.faultline.console.rows.Objects;
import io.faultline.console.rows.Row;
import io.faultline.console.syntax.Numbers;
import io.faultline.console.values.Faults;
import io.faultline.console.values.OrderedTable;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// ConvertFrom-Json: JSON objects become custom objects.
final class JsonReader {
    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][+-]?\\d++)?");
    private static final Pattern DATE =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,7})?(Z|[+-]\\d\\d:\\d\\d)?");

    private final String text;
    private final boolean asHashtable;
    private int position;

    private JsonReader(String text, boolean asHashtable) {
        this.text = text;
        this.asHashtable = asHashtable;
    }

    static Cmdlet cmdlet() {
        return Cmdlet.of(
                "ConvertFrom-Json",
                Module.UTILITY,
                "Converts JSON text to objects.",
                "'{ \"Name\": \"SQL01\" }' | ConvertFrom-Json",
                (Body.Filter) (call, input) -> {
                    JsonReader reader = new JsonReader(ConvertFrom.text(call, input), call.has("AsHashtable"));
                    Budget.work(reader.text.length());
                    Object value = reader.text.isBlank() ? null : reader.value();
                    reader.skipSpaces();
                    if (reader.position < reader.text.length()) {
                        throw reader.invalid();
                    }
                    return Listing.of(
                            Objects.list(value).stream().map(Objects::row).toList(), input.errors());
                },
                Parameter.expression("InputObject", "Specifies the JSON text. You can also pipe it to this cmdlet.")
                        .at(0),
                Parameter.flag("AsHashtable", "Returns hashtables instead of custom objects (PowerShell 7)."));
    }

    private @Nullable Object value() {
        Budget.work(Budget.STEP);
        if (take("{")) {
            return Budget.recursive(this::object);
        }
        if (take("[")) {
            return Budget.recursive(this::array);
        }
        if (take("\"")) {
            return dateOrString(string());
        }
        if (take("null")) {
            return null;
        }
        if (take("true")) {
            return true;
        }
        if (take("false")) {
            return false;
        }
        Matcher number = NUMBER.matcher(text).region(position, text.length());
        if (!number.lookingAt()) {
            throw invalid();
        }
        position = number.end();
        return Numbers.amount(number.group()).orElseThrow(this::invalid);
    }

    private static Object dateOrString(String value) {
        if (!DATE.matcher(value).matches()) {
            return value;
        }
        return DateParser.parse(value, DateTime.now())
                .<Object>map(date -> value.endsWith("Z") ? date.in(DateTime.Zone.UTC) : date)
                .orElse(value);
    }

    private Object object() {
        Row object = Row.of(Kind.SELECTED);
        while (!take("}")) {
            expect(object.names().isEmpty() ? "" : ",");
            expect("\"");
            String name = string();
            expect(":");
            object.with(name, value());
        }
        return asHashtable ? new OrderedTable(object.values()) : object;
    }

    private List<@Nullable Object> array() {
        List<@Nullable Object> array = new ArrayList<>();
        while (!take("]")) {
            expect(array.isEmpty() ? "" : ",");
            array.add(value());
        }
        return Budget.track(array);
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        for (char c = next(); c != '"'; c = next()) {
            string.append(c == '\\' ? escaped(next()) : c);
        }
        return Budget.track(string.toString());
    }

    private char escaped(char c) {
        if (c == 'u') {
            String digits = "" + next() + next() + next() + next();
            if (!digits.chars().allMatch(HexFormat::isHexDigit)) {
                throw invalid();
            }
            return (char) HexFormat.fromHexDigits(digits);
        }
        int index = "\"\\/bfnrt".indexOf(c);
        if (index < 0) {
            throw invalid();
        }
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private char next() {
        if (position == text.length()) {
            throw invalid();
        }
        return text.charAt(position++);
    }

    private void skipSpaces() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
    }

    private boolean take(String token) {
        skipSpaces();
        boolean found = text.startsWith(token, position);
        position += found ? token.length() : 0;
        return found;
    }

    private void expect(String token) {
        if (!take(token)) {
            throw invalid();
        }
    }

    private ShellFailure invalid() {
        return Faults.operator("ArgumentException", "The JSON text is not valid at position " + position + ".");
    }
}
