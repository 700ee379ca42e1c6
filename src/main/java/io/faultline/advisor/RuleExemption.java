package io.faultline.advisor;

import java.time.LocalDate;
import java.util.Optional;

/// An entry under `off:` that disables one rule. Screens call it an exception.
///
/// @param rule    the rule ID
/// @param reason  one line; empty if none was given
/// @param expires the last day on which the rule is disabled
public record RuleExemption(String rule, String reason, Optional<LocalDate> expires) {

    public RuleExemption {
        reason = reason.replaceAll("\\s+", " ").strip();
    }

    /// Returns an exemption without a reason or an expiry date.
    public static RuleExemption of(String rule) {
        return new RuleExemption(rule, "", Optional.empty());
    }

    /// Returns whether the rule is disabled on a date. Without a date nothing expires.
    public boolean isInForce(Optional<LocalDate> date) {
        return date.isEmpty() || expires.filter(date.get()::isAfter).isEmpty();
    }
}
