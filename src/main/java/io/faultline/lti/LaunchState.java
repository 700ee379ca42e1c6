package io.faultline.lti;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.random.RandomGenerator;

/// The `state` parameter of a login. It consists of the platform's ID and the hash of a secret that only the
/// browser has, in a cookie. The nonce is the hash of the state, so nothing is stored before a token has been
/// verified.
public record LaunchState(String value) {

    /// How long the cookie lasts, and for how long a verified launch can be continued.
    public static final Duration LIFETIME = Duration.ofMinutes(30);

    private static final int SECRET_BYTES = 32;

    public LaunchState {
        if (!value.matches("[1-9][0-9]{0,17}-[\\w-]{43}")) {
            throw new LtiException("This address works only when a learning platform opens it.");
        }
    }

    static LaunchState of(long platformId, String secret) {
        return new LaunchState(platformId + "-" + hash(secret));
    }

    /// Returns a name that differs between logins, so that several can be under way in one browser.
    public String cookieName() {
        return "faultline-lti-" + nonce().substring(0, 12);
    }

    /// Returns whether this is the secret of the browser that started the login.
    public boolean matches(String secret) {
        return equals(of(platformId(), secret));
    }

    long platformId() {
        return Long.parseLong(value.substring(0, value.indexOf('-')));
    }

    String nonce() {
        return hash(value);
    }

    static String newSecret(RandomGenerator random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
