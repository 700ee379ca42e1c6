package io.faultline.planning.result;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Explains the choice of one design: what speaks for it, and what speaks against each other option.
///
/// The reason of an [ArchitectureChoice] compares a design with the recommendation. This class compares it with the
/// design that was chosen, which may be another one.
///
/// @param selected index into the designs of `summary`
public record DecisionReasons(AssessmentSummary summary, int selected) {

    /// An option that was not chosen. Architectures without a design share an entry if they have the same reason.
    public record RejectedOption(String name, Optional<DesignResult> design, boolean recommended, String reason) {}

    public DesignResult chosen() {
        return summary.designs().get(selected);
    }

    public boolean followsRecommendation() {
        return recommendedIndex().equals(Optional.of(selected));
    }

    /// Returns the design that the rules recommend, whichever architecture the scenario names.
    public Optional<DesignResult> recommended() {
        return recommendedIndex().map(summary.designs()::get);
    }

    private Optional<Integer> recommendedIndex() {
        return indexes().filter(summary::isRecommended).findFirst();
    }

    /// Returns the sentences in favor of the chosen design; empty if the assessment found none.
    public String inFavor() {
        if (selected == 0 && followsRecommendation()) {
            return chosen().choice().map(choice -> choice.reason().text()).orElse("");
        }
        String named = selected == 0 && summary.isArchitectureNamed() ? "The scenario names this architecture." : "";
        String advantages = recommended()
                .or(() -> Optional.of(summary.designs().getFirst()))
                .flatMap(other -> advantages(other).map(list -> "Compared with " + other.name() + ", it " + list + "."))
                .orElse("");
        return (named + " " + advantages).strip();
    }

    /// Returns the assessed designs that were an option. Keeping the hosts is none if the scenario has no hosts.
    public List<DesignResult> considered() {
        return indexes().filter(this::isOption).map(summary.designs()::get).toList();
    }

    private boolean isOption(int index) {
        DesignResult design = summary.designs().get(index);
        return index == selected
                || design.choice().isPresent()
                || design.design().values().isStated(ScenarioField.HOSTS);
    }

    /// Returns the other designs, followed by the architectures that have no design.
    public List<RejectedOption> rejected() {
        List<RejectedOption> options = new ArrayList<>();
        Optional<Integer> recommended = recommendedIndex();
        indexes().filter(index -> index != selected && isOption(index)).forEach(index -> {
            DesignResult other = summary.designs().get(index);
            options.add(new RejectedOption(
                    other.name(), Optional.of(other), recommended.equals(Optional.of(index)), against(other)));
        });
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        summary.designs().getFirst().choice().stream()
                .flatMap(choice -> choice.others().stream())
                .forEach(other -> byReason.computeIfAbsent(
                                objection(other.reason(), other.trace()).orElseGet(() -> sharedReason(other.reason())),
                                _ -> new ArrayList<>())
                        .add(other.name().text()));
        byReason.forEach((reason, names) ->
                options.add(new RejectedOption(String.join("; ", names), Optional.empty(), false, reason)));
        return options;
    }

    /// Returns the requirement on which another design does worse than the chosen one, with the cause. It outweighs
    /// every other reason against that design.
    public Optional<String> shortfall(DesignResult other) {
        return Optional.of(new DesignAdvantages(chosen(), other).shortfallsOfOther())
                .filter(shortfalls -> !shortfalls.isEmpty())
                .map(DecisionReasons::describe);
    }

    private String against(DesignResult other) {
        return shortfall(other).orElseGet(() -> withoutShortfall(other));
    }

    private String withoutShortfall(DesignResult other) {
        String status = Phrases.upperFirst(other.status()) + ". ";
        return status
                + other.choice()
                        .filter(_ -> !other.isSameDesign(summary.designs().getFirst()))
                        .flatMap(choice -> objection(choice.reason(), choice.trace()))
                        .or(() -> advantages(other).map(list -> "The chosen design " + list + "."))
                        .orElseGet(() -> withoutObjection(other));
    }

    /// Gives the cause of the worst result, and names the other requirements with that result.
    private static String describe(List<RequirementSummary> shortfalls) {
        RequirementSummary worst = Collections.max(shortfalls, Comparator.comparing(RequirementSummary::state));
        boolean open = worst.state() == VerdictState.UNKNOWN;
        String result =
                open ? " not assessed" : " " + Phrases.lowerFirst(worst.state().title());
        List<String> further = shortfalls.stream()
                .filter(other -> other.need() != worst.need() && other.state() == worst.state())
                .map(other -> Phrases.lowerFirst(ScenarioTerms.title(other.need())))
                .toList();
        String opening = open
                ? "The requirement “" + worst.title() + "” could not be assessed. Open question: "
                : worst.title() + " is" + result + ". ";
        return opening
                + worst.problem()
                + (further.isEmpty() ? "" : " Also" + result + ": " + Phrases.list(further) + ".");
    }

    /// Another size of the recommendation says what sets it apart, and other designs have a main drawback.
    private String withoutObjection(DesignResult other) {
        return other.choice()
                .filter(choice -> !choice.qualifier().isEmpty() && !isObjection(choice.reason()))
                .map(choice ->
                        choice.reason().text() + (selected == 0 ? " The advisor ranks the chosen size first." : ""))
                .orElseGet(() -> "The assessment finds it no worse than the chosen design."
                        + (other.drawback().isEmpty() ? "" : " Main drawback: " + other.drawback()));
    }

    /// Returns the weightiest objection that does not apply to the chosen design too.
    private Optional<String> objection(Check reason, List<Check> trace) {
        if (selected == 0 && !summary.isArchitectureNamed()) {
            return Optional.of(reason).filter(DecisionReasons::isObjection).map(Check::text);
        }
        return Stream.concat(Stream.of(reason), trace.stream())
                .filter(check -> isObjection(check) && !appliesToChosen(check))
                .findFirst()
                // A warning such as "More complex" compares with the recommendation.
                .map(check ->
                        (check.result() == CheckOutcome.WARNING && recommended().isPresent() && !followsRecommendation()
                                        ? "Ranked below the recommendation. "
                                        : "")
                                + check.text());
    }

    private boolean appliesToChosen(Check objection) {
        return chosen().choice().stream()
                .flatMap(choice -> Stream.concat(Stream.of(choice.reason()), choice.trace().stream()))
                .filter(own -> own.result() == objection.result())
                .anyMatch(own -> own.rule().equals(objection.rule()) && own.kind() == objection.kind());
    }

    private static String sharedReason(Check reason) {
        return reason.text() + (isObjection(reason) ? " The chosen design has a similar drawback." : "");
    }

    private Optional<String> advantages(DesignResult other) {
        return Optional.of(new DesignAdvantages(chosen(), other).predicates())
                .filter(predicates -> !predicates.isEmpty())
                .map(Phrases::list);
    }

    private static boolean isObjection(Check check) {
        return check.result() == CheckOutcome.WARNING || check.result() == CheckOutcome.FAILED;
    }

    private Stream<Integer> indexes() {
        return IntStream.range(0, summary.designs().size()).boxed();
    }
}
