package io.faultline.account.person;

import java.io.Serializable;

/// An account at a learning platform or an OpenID provider: the `iss` and `sub` claims of its tokens.
public record ExternalIdentity(String issuer, String subject) implements Serializable {

    public static final int MAX_ISSUER_LENGTH = 500;

    /// The limit of OpenID Connect Core 1.0, section 2.
    public static final int MAX_SUBJECT_LENGTH = 255;

    public ExternalIdentity {
        if (issuer.isBlank() || issuer.length() > MAX_ISSUER_LENGTH) {
            throw new IllegalArgumentException("The issuer must have 1 to " + MAX_ISSUER_LENGTH + " characters.");
        }
        if (subject.isBlank() || subject.length() > MAX_SUBJECT_LENGTH) {
            throw new IllegalArgumentException("The subject must have 1 to " + MAX_SUBJECT_LENGTH + " characters.");
        }
    }
}
