package io.faultline.lab;

import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The IDs that the server gives to labs written in the browser. They are random, and no catalog may use their
/// form, so they never collide with another lab.
public final class AuthoredLabIds {
    private static final String PREVIEW = "-preview";
    private static final int RANDOM_BYTES = 10;
    private static final Pattern FORM = Pattern.compile("own-[0-9a-f]{20}(?:" + PREVIEW + ")?");

    private AuthoredLabIds() {}

    /// Returns a new ID.
    public static String of(Consumer<byte[]> random) {
        var bytes = new byte[RANDOM_BYTES];
        random.accept(bytes);
        return "own-" + HexFormat.of().formatHex(bytes);
    }

    public static boolean matches(String id) {
        return FORM.matcher(id).matches();
    }

    /// Returns the ID under which the draft of a lab is previewed, so that previews are not among its revisions.
    public static String previewOf(String id) {
        return id + PREVIEW;
    }

    /// Returns the ID of the lab that a preview shows; empty if this is not the ID of a preview.
    public static Optional<String> findPreviewed(String id) {
        return matches(id) && id.endsWith(PREVIEW)
                ? Optional.of(id.substring(0, id.length() - PREVIEW.length()))
                : Optional.empty();
    }
}
