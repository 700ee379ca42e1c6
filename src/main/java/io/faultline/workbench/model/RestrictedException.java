package io.faultline.workbench.model;

import java.util.Optional;
import org.springframework.security.access.AccessDeniedException;

/// Thrown when an exam or the state of a class forbids an action for now. The message is meant for the user.
public final class RestrictedException extends AccessDeniedException {

    private static final long serialVersionUID = 1L;

    private final transient Optional<Receipt> receipt;

    public RestrictedException(String reason) {
        this(reason, Optional.empty());
    }

    public RestrictedException(String reason, Optional<Receipt> receipt) {
        super(reason);
        this.receipt = receipt;
    }

    /// Returns the receipt of the caller's own attempt that was refused. A receipt is never withheld.
    public Optional<Receipt> receipt() {
        return receipt;
    }

    /// Throws if there is a reason to.
    public static void throwIf(Optional<String> reason) {
        if (reason.isPresent()) {
            throw new RestrictedException(reason.get());
        }
    }
}
