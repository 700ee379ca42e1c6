package io.faultline.oidc;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Decides from the claims of an ID token who is an instructor.
///
/// @param claim a claim's name, or a path such as `realm_access.roles`
/// @param values one of them must be in the claim, in the same case; if empty, nobody is an instructor by claim
public record InstructorRule(String claim, List<String> values) {

    enum Outcome {
        MATCH,
        NO_MATCH,
        /// The provider left the claim out of the token, as Entra ID does with more than 200 groups.
        OMITTED
    }

    public InstructorRule {
        values = List.copyOf(values);
    }

    Outcome evaluate(Map<String, Object> claims) {
        if (valuesAt(claims, claim).anyMatch(values::contains)) {
            return Outcome.MATCH;
        }
        boolean omitted = (claims.get("_claim_names") instanceof Map<?, ?> names && names.containsKey(claim))
                || (claim.equals("groups") && claims.containsKey("hasgroups"));
        return omitted && !values.isEmpty() ? Outcome.OMITTED : Outcome.NO_MATCH;
    }

    /// Tries every key as the start of the path, because claim names and client IDs can contain dots.
    private static Stream<String> valuesAt(Map<?, ?> claims, String path) {
        return claims.entrySet().stream().flatMap(entry -> {
            String key = String.valueOf(entry.getKey());
            if (path.equals(key)) {
                Stream<?> found = entry.getValue() instanceof Collection<?> list
                        ? list.stream()
                        : Stream.ofNullable(entry.getValue());
                return found.map(value -> String.valueOf(value));
            }
            return path.startsWith(key + ".") && entry.getValue() instanceof Map<?, ?> nested
                    ? valuesAt(nested, path.substring(key.length() + 1))
                    : Stream.empty();
        });
    }
}
