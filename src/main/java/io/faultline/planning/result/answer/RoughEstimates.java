package io.faultline.planning.result.answer;

import io.faultline.advisor.Sentence;
import java.util.Set;

/// Recognizes the scenario rules that quote a general data loss or recovery time. The figures of a design replace them.
public final class RoughEstimates {

    private static final Set<String> RULES = Set.of("TG-002", "TG-004", "TG-018", "TG-019");

    private RoughEstimates() {}

    public static boolean isOne(Sentence sentence) {
        return RULES.contains(sentence.rule());
    }
}
