package io.faultline.planning.inventory.reader.collector;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/// Completes the file of a collector that was ended, or is still running, while it appends write samples.
public final class InterruptedFile {

    private static final String SAMPLES = "writeSamples";

    private InterruptedFile() {}

    /// Returns the JSON closed after its last whole sample. Any other text, also one that is damaged before its last
    /// line, is returned as it is.
    public static String complete(String text) {
        if (!text.contains('"' + SAMPLES + '"')) {
            return text;
        }
        int end = -1;
        try (JsonParser parser = JsonMapper.shared().createParser(text)) {
            parser.nextToken();
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && key.equals(SAMPLES)) {
                    end = offset(parser);
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        parser.skipChildren();
                        end = offset(parser);
                    }
                } else {
                    parser.skipChildren();
                }
            }
            return text;
        } catch (JacksonException malformed) {
            boolean atEnd = malformed.getLocation() != null
                    && malformed.getLocation().getLineNr()
                            >= text.stripTrailing().lines().count();
            return end >= 0 && atEnd ? text.substring(0, end) + "]}" : text;
        }
    }

    private static int offset(JsonParser parser) {
        return (int) parser.currentLocation().getCharOffset();
    }
}
