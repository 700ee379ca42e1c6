package io.faultline.ui.advisor.text;

import io.faultline.advisor.RuleExemption;

/// Describes exceptions for lists.
public final class ExemptionWords {

    private ExemptionWords() {}

    public static String of(RuleExemption exemption) {
        return "Exception for " + exemption.rule()
                + exemption.expires().map(date -> ", valid through " + date).orElse("")
                + (exemption.reason().isEmpty() ? "" : ": " + exemption.reason());
    }
}
