package io.faultline.workbench.model;

import io.faultline.grading.CarriedAnswer;
import tools.jackson.databind.json.JsonMapper;

/// The content of a journal line that carries an answer over from an earlier try. It is stored as JSON.
///
/// @param source the ID of that try, which a regrade replays to grade the answer again
public record CarriedLine(long source, CarriedAnswer answer) {
    private static final JsonMapper JSON = new JsonMapper();

    public static CarriedLine parse(String text) {
        return JSON.readValue(text, CarriedLine.class);
    }

    public String text() {
        return JSON.writeValueAsString(this);
    }
}
