package io.faultline.workbench.model;

import java.util.Optional;
import org.springframework.security.access.AccessDeniedException;

/// Thrown when an exam or the state of a class forbids an action for now. The message is meant for the user.
public final class RestrictedException extends AccessDeniedException {

    private static final long serialVersionUID = 1L;

    public RestrictedException(String reason) {
        super(reason);
    }

    /// Throws if there is a reason to.
    public static void throwIf(Optional<String> reason) {
        if (reason.isPresent()) {
            throw new RestrictedException(reason.get());
        }
    }
}
