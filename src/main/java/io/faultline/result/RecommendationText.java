package io.faultline.result;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.result.verdict.Check;
import io.faultline.result.verdict.ScenarioTerms;
import io.faultline.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the recommendation. The reason is that of the deciding architecture rule, unless a requirement fails.
///
/// @param designs the recommendation first; it has at least one requirement
record RecommendationText(List<DesignResult> designs) {

    /// Short forms of the shipped reasons, by how these begin. Any other reason is shown as its rule words it.
    private static final Map<String, String> SHORT_REASONS = Map.of(
            "It is the simplest architecture", "the simplest design that %s",
            "No simpler architecture", "the simplest design that %s",
            "It meets the requirements with what you own", "it %s with what you own",
            "It keeps the existing architecture", "it %s and keeps your architecture",
            "The policy prefers this architecture", "your policy prefers it, and it %s",
            "Of the equally suitable architectures", "it %s with fewer purchases than similar designs");

    boolean isRecommended() {
        DesignResult first = designs.getFirst();
        return first.isBuilt()
                && failures(first) < first.byWorkload().size()
                && betterDesign().isEmpty();
    }

    String headline() {
        DesignResult first = designs.getFirst();
        if (!first.isBuilt() && !isNamed()) {
            return reason();
        }
        boolean advised =
                !isNamed() && (first.finalState() == VerdictState.MET || first.finalState() == VerdictState.MET_IF);
        return (advised ? "Use " + withArticle(first.name()) : first.name()) + ": " + clause() + ".";
    }

    String reason() {
        String clause = decidingReason().orElseGet(this::clause);
        return Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".";
    }

    private String clause() {
        DesignResult first = designs.getFirst();
        if (first.finalState() == VerdictState.NOT_MET) {
            return failure(first);
        }

        if (!first.isBuilt()) {
            return "answer the open questions to get a recommendation";
        }
        return advantage(first) + openQuestions(first);
    }

    /// Gives no count, because one question can take several fields, and the form also offers optional ones.
    private static String openQuestions(DesignResult design) {
        return design.questions().isEmpty() ? "" : "; answers are missing";
    }

    /// Replaces a general reason. A policy, a custom rule, a reservation and the user's own choice keep theirs.
    private Optional<String> decidingReason() {
        DesignResult first = designs.getFirst();
        return first.choice()
                .map(ArchitectureChoice::reason)
                .filter(reason -> first.finalState() != VerdictState.NOT_MET
                        && reason.result() == CheckOutcome.PASSED
                        && !reason.text().startsWith("The policy")
                        && SHORT_REASONS.keySet().stream().anyMatch(reason.text()::startsWith))
                .flatMap(_ -> new DecidingReason(first.design()).clause())
                .map(clause -> clause + openQuestions(first));
    }

    private String advantage(DesignResult first) {
        int count = first.byNeed().size();
        String meets = (first.finalState() == VerdictState.MET
                        ? "meets "
                        : first.finalState() == VerdictState.MET_IF ? "can meet " : "may meet ")
                + (count == 1
                        ? "“" + ScenarioTerms.title(first.byNeed().getFirst().need()) + "”"
                        : count == 2 ? "both requirements" : "all " + count + " requirements");
        Optional<Check> decisive = first.choice().map(ArchitectureChoice::reason);
        if (isNamed() || decisive.isEmpty() || decisive.orElseThrow().result() != CheckOutcome.PASSED) {
            return (isNamed() ? "your choice " : "it ") + meets + reservation(first);
        }
        String text = decisive.orElseThrow().text();
        return SHORT_REASONS.entrySet().stream()
                .filter(entry -> text.startsWith(entry.getKey()))
                .map(entry -> entry.getValue().replace("%s", meets))
                .findFirst()
                .orElseGet(() -> asClause(text));
    }

    private String reservation(DesignResult design) {
        boolean ignored = design.choice()
                .filter(choice -> choice.reason().text().startsWith("The named architecture"))
                .isPresent();
        return design.choice().stream()
                .flatMap(choice -> choice.trace().stream())
                .filter(check -> check.result() == CheckOutcome.FAILED)
                .findFirst()
                .map(check -> ", but " + asClause(check.text()))
                .orElse(ignored ? "; the architecture that you chose does not apply" : "");
    }

    private String failure(DesignResult first) {
        List<RequirementSummary> failed = first.failed();
        String unmet = failed.size() == 1
                ? "the " + asClause(ScenarioTerms.title(failed.getFirst().need())) + " requirement"
                : failed.size() + " of the " + first.byNeed().size() + " requirements";
        Optional<DesignResult> better = betterDesign();
        if (better.isPresent() || isNamed()) {
            return "it misses " + unmet
                    + better.map(other -> "; consider " + other.name()).orElse("");
        }
        if (!first.isBuilt()) {
            return "no design meets "
                    + (failed.size() > 1 && failed.size() == first.byNeed().size() ? "the requirements" : unmet);
        }
        return "the closest design, but it misses " + unmet;
    }

    /// Finds a design that fails less, which happens after a simulation or with a named architecture.
    private Optional<DesignResult> betterDesign() {
        long ofFirst = failures(designs.getFirst());
        return designs.stream()
                .filter(other -> other.isBuilt() && failures(other) < ofFirst)
                .min(Comparator.comparingLong(RecommendationText::failures));
    }

    private static long failures(DesignResult design) {
        return design.byWorkload().stream()
                .filter(result -> result.state() == VerdictState.NOT_MET)
                .count();
    }

    private boolean isNamed() {
        return designs.getFirst().choice().filter(ArchitectureChoice::isNamed).isPresent();
    }

    private static String withArticle(String name) {
        if (name.startsWith("S2D")) {
            return "an " + name;
        }
        boolean uncounted =
                Stream.of("Hosts", "Standalone hosts", "Application", "Storage").anyMatch(name::startsWith);
        return (uncounted ? "" : "a ") + asClause(name);
    }

    /// Removes the period and the initial capital, except from an abbreviation or a product name.
    private static String asClause(String sentence) {
        String clause = sentence.replaceFirst("\\.$", "");
        boolean ordinaryWord = clause.matches("(?s)(?!Azure|Storage [A-Z]|Replica |Hyper-V|Windows)[A-Z][a-z ].*");
        return ordinaryWord ? Character.toLowerCase(clause.charAt(0)) + clause.substring(1) : clause;
    }
}
