package io.faultline.authoring;

/// A request that was refused and changed nothing. Its message tells the instructor why, and what to do.
public class AuthoringException extends RuntimeException {
    AuthoringException(String message) {
        super(message);
    }

    /// Returns the message, which is never null.
    public String reason() {
        return String.valueOf(getMessage());
    }
}
