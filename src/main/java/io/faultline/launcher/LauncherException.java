package io.faultline.launcher;

/// A failure that the launcher reports by its message alone.
final class LauncherException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LauncherException(String message) {
        super(message);
    }
}
