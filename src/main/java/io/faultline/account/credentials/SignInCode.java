package io.faultline.account.credentials;

import io.faultline.kernel.Sha256;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// A one-time code that identifies a learner, such as `7KQ2-M9XD-4TRB-W6HC`. `toString()` keeps it out of logs.
///
/// It has 79 random bits, so a fast, unsalted hash protects it and also finds its account.
public record SignInCode(String value) {

    private static final String ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";
    private static final int LENGTH = 16;
    private static final int MAX_TYPED_LENGTH = 100;

    public static SignInCode draw(RandomGenerator random) {
        var text = new StringBuilder();
        for (int i = 0; i < LENGTH; i++) {
            text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
        }
        return new SignInCode(text.toString());
    }

    /// Parses a code in either case, with or without hyphens and spaces.
    public static Optional<SignInCode> parse(String typed) {
        if (typed.length() > MAX_TYPED_LENGTH) {
            return Optional.empty();
        }
        String characters = typed.toUpperCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", "");
        return characters.matches("[" + ALPHABET + "]{" + LENGTH + "}")
                ? Optional.of(new SignInCode(characters))
                : Optional.empty();
    }

    /// Returns the code in groups of four characters.
    public String printed() {
        return value.replaceAll("(.{4})(?!$)", "$1-");
    }

    public String hash() {
        return HexFormat.of().formatHex(Sha256.of(value));
    }

    @Override
    public String toString() {
        return "SignInCode[hidden]";
    }
}
