package io.faultline.authoring;

/// A file of a draft.
///
/// @param version changes whenever the file does; [#MISSING] for a file that does not exist
public record DraftFile(String path, String text, long version) {
    public static final long MISSING = 0;

    public boolean exists() {
        return version != MISSING;
    }
}
