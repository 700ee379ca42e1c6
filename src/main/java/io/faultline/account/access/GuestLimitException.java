package io.faultline.account.access;

/// A guest has stored as much as a guest may. The message is meant for the guest.
public final class GuestLimitException extends RuntimeException {

    public static final String TITLE = "Guest limit reached";

    private static final long serialVersionUID = 1L;

    /// @param what a plural noun, such as `attempts`
    public GuestLimitException(int limit, String what) {
        super("A guest can have at most " + limit + " " + what + ". Select Keep my work to start more.");
    }
}
