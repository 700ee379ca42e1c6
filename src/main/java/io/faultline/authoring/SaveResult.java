package io.faultline.authoring;

/// The result of saving a file.
public sealed interface SaveResult {
    /// The text is stored as this version.
    record Saved(long version) implements SaveResult {}

    /// Nothing was stored, because the file was changed, renamed or deleted after the editor loaded it.
    record Conflict(DraftFile stored) implements SaveResult {}
}
