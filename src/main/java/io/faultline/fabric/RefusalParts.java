package io.faultline.fabric;

/// The parts of an error message, so that an incident can show what Windows reports and withhold the rest.
///
/// @param message what Windows reports, without a final period
/// @param cause what only the simulator knows, as a clause without a final period; may be empty
/// @param fix sentences that say what to do; may be empty
public record RefusalParts(String message, String cause, String fix) {

    /// For an error that Windows reports in full, or with the system message of its code.
    public static final RefusalParts NONE = new RefusalParts("", "", "");

    /// Returns the complete message.
    public String text() {
        return message + (cause.isEmpty() ? "" : ": " + cause) + "." + (fix.isEmpty() ? "" : " " + fix);
    }
}
