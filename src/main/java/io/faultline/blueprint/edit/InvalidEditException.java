package io.faultline.blueprint.edit;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Thrown when an edit would leave an environment that cannot be started. All texts are meant for the user.
public final class InvalidEditException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final TreeMap<String, String> fieldErrors;
    private final String reason;

    public InvalidEditException(String reason) {
        this(Map.of(), reason);
    }

    InvalidEditException(Map<String, String> fieldErrors, String reason) {
        super(reason);
        this.fieldErrors = new TreeMap<>(fieldErrors);
        this.reason = reason;
    }

    /// Returns the errors by the field that causes them; empty if no single field does.
    public Map<String, String> fieldErrors() {
        return Collections.unmodifiableMap(fieldErrors);
    }

    /// Returns the errors as one text.
    public String reason() {
        return reason;
    }
}
