package io.faultline.course.live;

import io.faultline.workbench.model.StorableText;
import java.util.Optional;

/// The rules for the text of an announcement or a help request.
public final class MessageText {

    public static final int MAX_LENGTH = 1_000;

    private MessageText() {}

    static Optional<String> validate(String text) {
        int length = text.strip().length();
        return length > MAX_LENGTH
                ? Optional.of("The message has " + length + " characters. Shorten it to " + MAX_LENGTH + ".")
                : Optional.empty();
    }

    static String toStored(String text) {
        return StorableText.clean(text.strip(), MAX_LENGTH);
    }
}
