package io.faultline.planning.workshop;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;

/// The secret by which a browser is known as a participant. Only its hash is stored.
public record BrowserToken(String value) {

    /// For a browser that has not joined any workshop.
    public static final BrowserToken NONE = new BrowserToken("");

    private static final SecureRandom RANDOM = new SecureRandom();

    public static BrowserToken create() {
        return new BrowserToken(randomText());
    }

    public static BrowserToken parse(String cookie) {
        return cookie.matches("[A-Za-z0-9_-]{22}") ? new BrowserToken(cookie) : NONE;
    }

    /// Returns 128 random bits in a form that fits into a cookie or a URL.
    static String randomText() {
        byte[] bytes = new byte[16];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    String hash() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(value.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public String toString() {
        return "a browser token";
    }
}
