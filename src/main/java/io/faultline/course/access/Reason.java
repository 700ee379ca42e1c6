package io.faultline.course.access;

import java.util.Optional;

/// Why somebody changed what others rely on. It is asked for, and it is read by those whom it concerns.
public final class Reason {

    public static final int LONGEST = 2_000;

    private Reason() {}

    /// What is wrong with it, in a sentence.
    public static Optional<String> fault(String reason) {
        if (reason.isBlank()) {
            return Optional.of("Enter a reason.");
        }
        return reason.length() > LONGEST
                ? Optional.of("The reason can have at most " + LONGEST + " characters.")
                : Optional.empty();
    }
}
