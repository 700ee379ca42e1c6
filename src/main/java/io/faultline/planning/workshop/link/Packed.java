package io.faultline.planning.workshop.link;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// A text as a part of an address: deflated, in the URL-safe alphabet of RFC 4648. What comes back may have been
/// written by anybody, so its size is limited before it is read.
public final class Packed {

    /// A request carries the address twice, as its target and as its referrer. Both must fit in
    /// `server.max-http-request-header-size`, together with a decision record.
    static final int LONGEST = 16_000;

    private static final int LONGEST_TEXT = 128_000;

    /// The text exceeds a size limit, packed or unpacked.
    static final class TooLongException extends IllegalArgumentException {
        TooLongException() {
            super("is too long");
        }
    }

    private Packed() {}

    /// Returns whether [#read] accepts the packed form of a text.
    static boolean fits(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length < LONGEST_TEXT && of(text).length() <= LONGEST;
    }

    public static String of(String words) {
        byte[] text = words.getBytes(StandardCharsets.UTF_8);
        byte[] packed = new byte[text.length + text.length / 100 + 64];
        try (var deflater = new Deflater(Deflater.BEST_COMPRESSION, true)) {
            deflater.setInput(text);
            deflater.finish();
            int length = deflater.deflate(packed);
            return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(packed, length));
        }
    }

    /// @throws IllegalArgumentException with a sentence, if it is no text that was packed, or too long
    static String read(String packed) {
        if (packed.length() > LONGEST) {
            throw new TooLongException();
        }
        byte[] text = new byte[LONGEST_TEXT];
        try (var inflater = new Inflater(true)) {
            inflater.setInput(decoded(packed));
            int length = inflater.inflate(text);
            if (!inflater.finished()) {
                throw length == LONGEST_TEXT ? new TooLongException() : new IllegalArgumentException("is incomplete");
            }
            return new String(text, 0, length, StandardCharsets.UTF_8);
        } catch (DataFormatException unreadable) {
            throw new IllegalArgumentException("cannot be read", unreadable);
        }
    }

    private static byte[] decoded(String packed) {
        try {
            return Base64.getUrlDecoder().decode(packed);
        } catch (IllegalArgumentException unreadable) {
            throw new IllegalArgumentException("cannot be read", unreadable);
        }
    }
}
