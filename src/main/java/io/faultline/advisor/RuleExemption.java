package io.faultline.advisor;

import java.time.LocalDate;
import java.util.Optional;

/// An entry under `off:` that disables one rule. Screens call it an exception.
///
/// @param rule    the rule ID
/// @param reason  one line; empty if none was given
/// @param expires the last day on which the rule is disabled
/// @param cluster the only cluster of an inventory for which it is disabled; empty for any
public record RuleExemption(String rule, String reason, Optional<LocalDate> expires, String cluster) {

    public RuleExemption {
        reason = reason.replaceAll("\\s+", " ").strip();
        cluster = cluster.strip();
    }

    public RuleExemption(String rule, String reason, Optional<LocalDate> expires) {
        this(rule, reason, expires, "");
    }

    /// Returns whether another exemption is for the same rule and cluster.
    public boolean hasSameScope(RuleExemption other) {
        return rule.equals(other.rule) && cluster.equalsIgnoreCase(other.cluster);
    }

    /// Returns whether it applies to a cluster, whose name is empty without an inventory.
    public boolean concerns(String name) {
        return cluster.isEmpty() || cluster.equalsIgnoreCase(name);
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
