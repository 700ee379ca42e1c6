package io.faultline.planning.workshop;

/// A change to a workshop was not made. The message is meant for the user.
public final class WorkshopRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public WorkshopRefusedException(String message) {
        super(message);
    }

    /// Returns the text without control characters other than line breaks, or refuses it.
    ///
    /// @param what completes "Enter …", such as `your name`
    static String requireText(String text, String what, int longest) {
        String clean = text.replaceAll("[\\p{Cc}&&[^\\n]]", " ").strip();
        if (clean.isEmpty()) {
            throw new WorkshopRefusedException("Enter " + what + ".");
        }
        if (clean.length() > longest) {
            throw new WorkshopRefusedException("Shorten " + what + " to " + longest + " characters.");
        }
        return clean;
    }
}
