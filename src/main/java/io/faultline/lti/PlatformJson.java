package io.faultline.lti;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Reads the JSON values of a platform, which may be missing or of any type.
final class PlatformJson {

    static final JsonMapper MAPPER = JsonMapper.shared();

    private PlatformJson() {}

    /// Returns a string or number as text, and the empty string for anything else.
    static String text(JsonNode node) {
        return node.isString() || node.isNumber() ? node.asString() : "";
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(PlatformJson::text).toList();
    }

    /// Returns whether every database stores a text unchanged. PostgreSQL rejects the NUL character, and its driver
    /// replaces unpaired surrogates.
    static boolean isStorable(String text, int maxLength) {
        return text.length() <= maxLength
                && text.codePoints().noneMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE);
    }

    /// Returns text for display, on one line and with at most the given number of UTF-16 characters.
    static String shorten(String text, int maxLength) {
        String line = text.replaceAll("[\\p{Cc}\\p{Cs}\\s]+", " ").strip();
        if (line.length() <= maxLength) {
            return line;
        }
        return line.substring(0, Character.isLowSurrogate(line.charAt(maxLength)) ? maxLength - 1 : maxLength);
    }
}
