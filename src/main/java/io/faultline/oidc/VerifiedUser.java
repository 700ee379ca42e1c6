package io.faultline.oidc;

import io.faultline.account.person.ExternalIdentity;
import java.util.Map;
import java.util.stream.Stream;

/// Somebody whose ID token has been validated. Only this module creates one, so holding it is the proof.
public final class VerifiedUser {

    private final ExternalIdentity identity;
    private final String name;
    private final InstructorRule.Outcome instructorClaim;

    VerifiedUser(ExternalIdentity identity, String name, InstructorRule.Outcome instructorClaim) {
        this.identity = identity;
        this.name = name;
        this.instructorClaim = instructorClaim;
    }

    /// Throws `IllegalArgumentException` if the subject is blank or too long.
    static VerifiedUser of(OidcSettings settings, Map<String, Object> claims) {
        String name = Stream.of(
                        text(claims, "name"),
                        text(claims, "given_name") + " " + text(claims, "family_name"),
                        text(claims, "preferred_username"))
                .map(String::strip)
                .filter(candidate -> !candidate.isEmpty())
                .findFirst()
                .orElse("Unnamed");
        var identity = new ExternalIdentity(settings.issuer(), text(claims, "sub"));
        return new VerifiedUser(identity, name, settings.instructors().evaluate(claims));
    }

    /// Returns the display name, which identifies nobody.
    public String name() {
        return name;
    }

    ExternalIdentity identity() {
        return identity;
    }

    InstructorRule.Outcome instructorClaim() {
        return instructorClaim;
    }

    private static String text(Map<String, Object> claims, String name) {
        return claims.get(name) instanceof String text ? text : "";
    }
}
