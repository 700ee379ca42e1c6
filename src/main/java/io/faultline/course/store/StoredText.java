package io.faultline.course.store;

/// Makes text from users storable in every database.
public final class StoredText {
    private StoredText() {}

    /// Replaces each NUL character, which PostgreSQL rejects, with the replacement character U+FFFD.
    public static String of(String text) {
        return text.replace('\0', '\uFFFD');
    }
}
