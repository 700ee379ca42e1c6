package io.faultline.rehearsal.exercise;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Writes plain text into the languages of a lab folder, so that it stays text.
final class Escapes {

    private Escapes() {}

    /// Returns the text on one line, without control, private-use and unassigned characters.
    static String oneLine(String text) {
        return text.replaceAll("[\\s\\p{Cc}\\p{Co}\\p{Cs}\\p{Cn}\\p{Zl}\\p{Zp}]+", " ")
                .strip();
    }

    /// Returns a double-quoted YAML scalar.
    static String yaml(String text) {
        var quoted = new StringBuilder("\"");
        text.codePoints().forEach(character -> {
            if (character == '"' || character == '\\') {
                quoted.append('\\').appendCodePoint(character);
            } else if (Character.isISOControl(character) || character == 0x2028 || character == 0x2029) {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", character));
            } else {
                quoted.appendCodePoint(character);
            }
        });
        return quoted.append('"').toString();
    }

    /// Returns a CEL literal for a text, a number, a Boolean or a list of them.
    static String cel(Object value) {
        return switch (value) {
            case String text ->
                "'"
                        + text.replace("\\", "\\\\")
                                .replace("'", "\\x27")
                                .replace("}", "\\x7d")
                                .replace("$", "\\x24")
                                .replace("\n", "\\n")
                                .replace("\r", "\\r")
                        + "'";
            case Collection<?> items -> items.stream().map(Escapes::cel).collect(Collectors.joining(", ", "[", "]"));
            default -> value.toString();
        };
    }

    /// Escapes text for a place where `{{…}}` is evaluated.
    static String template(String text) {
        return text.replace("{{", "{{'{{'}}");
    }

    /// Escapes one line of Markdown, including the directives and parameters of labs.
    static String markdown(String line) {
        return oneLine(line)
                .replaceAll("[\\\\`*_\\[\\]{}<>&|~#]|^[-+=:]|(?<=])\\(|(?<=:):", "\\\\$0")
                .replaceFirst("^(\\d+)([.)])", "$1\\\\$2");
    }

    /// Joins names as in "A, B and C".
    static String enumerate(List<String> names) {
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /// Returns an ID of at most 60 lowercase letters, digits and hyphens.
    static String slug(String text, String fallback) {
        String words = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        String slug = words.substring(0, Math.min(60, words.length())).replaceAll("^-|-$", "");
        return slug.isEmpty() ? fallback : slug;
    }

    /// Returns a duration as scripts write it.
    static String seconds(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString() + "s";
    }
}
