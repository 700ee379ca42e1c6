package io.faultline.planning.simulation;

import io.faultline.advisor.format.ScenarioText;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Writes YAML as people do: a key a line, a list item a line, and what belongs together in braces.
final class Page {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:null|true|false|yes|no|on|off)$)[A-Za-z][\\w. -]*(?<! )");

    private final StringBuilder text = new StringBuilder();

    /// Returns the name of a host, VM or volume, in quotes unless YAML reads it back as the same text without them.
    static String name(String name) {
        return PLAIN.matcher(name).matches() ? name : ScenarioText.quoted(name);
    }

    /// `{ name: HV01, site: Site1 }`, without the keys whose value is empty.
    static String map(Object... keysAndValues) {
        StringJoiner map = new StringJoiner(", ", "{ ", " }");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            String value = keysAndValues[i + 1].toString();
            if (!value.isEmpty()) {
                map.add(keysAndValues[i] + ": " + value);
            }
        }
        return map.toString();
    }

    /// Left out when the value is empty.
    Page put(String key, Object value) {
        if (!value.toString().isEmpty()) {
            text.append(key).append(": ").append(value).append('\n');
        }
        return this;
    }

    /// Left out when there are none.
    Page list(String key, List<String> items) {
        if (!items.isEmpty()) {
            String margin = " ".repeat(key.length() - key.stripLeading().length() + 2);
            text.append(key).append(":\n");
            items.forEach(item -> text.append(margin).append("- ").append(item).append('\n'));
        }
        return this;
    }

    Page nest(String key, Page content) {
        open(key).text.append(content.toString().indent(2));
        return this;
    }

    Page open(String key) {
        text.append(key).append(":\n");
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
