package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Sorts the conditions of a design by what depends on them.
///
/// @param items those that a verdict of Met if cites, numbered from 1
/// @param prerequisites those on which the design rests without a verdict that cites them
/// @param remarks setup steps and advice
public record VerdictConditions(List<Item> items, List<DesignCondition> prerequisites, List<DesignCondition> remarks) {

    /// One condition.
    ///
    /// @param verdicts those that rest on it
    public record Item(DesignCondition condition, List<RequirementVerdict> verdicts) {

        private boolean concerns(List<RequirementVerdict> some) {
            return some.stream().anyMatch(verdicts::contains);
        }

        private boolean isCited() {
            return verdicts.stream().anyMatch(verdict -> verdict.finalState() == VerdictState.MET_IF);
        }
    }

    private static final DesignCondition PURCHASES = work("Make the listed purchases.");

    public static VerdictConditions of(DesignResult design) {
        List<Item> items = new ArrayList<>();
        List<DesignCondition> remarks = new ArrayList<>();
        List<RequirementVerdict> buying = Stream.concat(
                        dependingOn(design, change -> DesignCondition.of(change).isEmpty() || change.isPurchase(), true)
                                .stream(),
                        // Site Recovery is on the bill although it changes nothing on the hosts.
                        select(
                                design,
                                verdict -> verdict.technology().equals(Optional.of(Technology.AZURE_SITE_RECOVERY)))
                                .stream())
                .toList();
        if (!buying.isEmpty()) {
            items.add(new Item(PURCHASES, buying));
        }
        for (DesignCondition condition : design.conditions()) {
            dependents(design, condition)
                    .ifPresentOrElse(
                            verdicts -> items.add(new Item(condition, verdicts)), () -> remarks.add(condition));
        }
        Stream.of(Need.UNPLANNED_HOST_FAILURE, Need.SITE_DISASTER)
                .flatMap(need -> decision(design, need).stream())
                .forEach(items::add);
        return new VerdictConditions(
                items.stream().filter(Item::isCited).toList(),
                items.stream()
                        .filter(item -> !item.isCited())
                        .map(Item::condition)
                        .filter(one -> !one.equals(PURCHASES))
                        .toList(),
                List.copyOf(remarks));
    }

    /// Returns the verdicts that rest on a condition; nothing if the results hold without it.
    private static Optional<List<RequirementVerdict>> dependents(DesignResult design, DesignCondition condition) {
        return switch (condition.kind()) {
            case CHANGE ->
                Optional.of(dependingOn(
                                design, change -> condition.changes().stream().anyMatch(change::hasSameEffect), false))
                        .filter(verdicts -> !verdicts.isEmpty());
            case LIMIT ->
                Optional.of(select(
                        design,
                        verdict -> verdict.limits().stream()
                                .anyMatch(limit -> limit.rule().equals(condition.rule()))));
            case SETTING ->
                Optional.of(select(
                        design, verdict -> verdict.technology().equals(Optional.of(Technology.HYPER_V_REPLICA))));
            case EQUIPMENT, INTERIM -> Optional.of(List.of());
            case REMARK, CONVERSION -> Optional.empty();
        };
    }

    /// A change that the user asked for is a part of the setup, and makes no verdict conditional.
    ///
    /// @param alsoRequested whether such a change counts for a verdict that is conditional anyway
    private static List<RequirementVerdict> dependingOn(
            DesignResult design, Predicate<Change> selected, boolean alsoRequested) {
        return select(
                design,
                verdict -> changesOf(design, verdict).stream()
                        .filter(selected)
                        .anyMatch(change -> !change.isRequested(design.scenario())
                                || (alsoRequested && verdict.finalState() == VerdictState.MET_IF)));
    }

    /// A verdict lists the changes for all groups with its requirement. This returns those about its own group, and the
    /// replication frequency on which its RPO rests.
    private static List<Change> changesOf(DesignResult design, RequirementVerdict verdict) {
        Stream<Change> frequency = design.changes().stream()
                .filter(change -> change.values().has(ScenarioField.REPLICATION_FREQUENCY)
                        && verdict.finalState() == VerdictState.MET_IF);
        List<Change> own = Stream.concat(verdict.conditions().stream(), frequency)
                .filter(change -> concerns(change, verdict) && !isShorterFrequency(design, change, verdict))
                .toList();
        boolean explained =
                !verdict.limits().isEmpty() || own.stream().anyMatch(change -> !change.isRequested(design.scenario()));
        return explained
                        || verdict.conditions().stream().anyMatch(change -> isShorterFrequency(design, change, verdict))
                ? own
                : verdict.conditions();
    }

    /// Returns whether a change sets a replication frequency that only other groups need.
    private static boolean isShorterFrequency(DesignResult design, Change change, RequirementVerdict verdict) {
        return change.values().has(ScenarioField.REPLICATION_FREQUENCY)
                && design.design().groupsWithLongerFrequency().values().stream()
                        .flatMap(List::stream)
                        .anyMatch(group -> group.index() == verdict.group());
    }

    private static boolean concerns(Change change, RequirementVerdict verdict) {
        Technology technology = verdict.technology().orElse(Technology.BACKUP);
        if (!change.replicatedWorkloads().isEmpty()) {
            return change.replicatedWorkloads().contains(verdict.group());
        }
        return switch (change.kind()) {
            case SITE_LINK -> technology == Technology.APPLICATION_AVAILABILITY;
            case RESILIENCY_PERIOD -> verdict.rto().isPresent();
            case WITNESS, PROCESSOR_COMPATIBILITY -> technology != Technology.STORAGE_LIVE_MIGRATION;
            default ->
                !change.values().has(ScenarioField.REPLICATION_FREQUENCY)
                        || technology == Technology.HYPER_V_REPLICA
                        || technology == Technology.AZURE_SITE_RECOVERY;
        };
    }

    private static List<RequirementVerdict> select(DesignResult design, Predicate<RequirementVerdict> selected) {
        return design.requirements().stream()
                .filter(verdict -> verdict.finalState() != VerdictState.NOT_MET && selected.test(verdict))
                .toList();
    }

    private static Optional<Item> decision(DesignResult design, Need need) {
        List<RequirementVerdict> manual =
                select(design, verdict -> verdict.need() == need && RecoveryStart.appliesTo(verdict));
        return RecoveryStart.condition(design, need, manual).map(text -> new Item(work(text), manual));
    }

    private static DesignCondition work(String text) {
        return new DesignCondition(DesignCondition.Kind.CHANGE, text, text, "", List.of());
    }

    public List<DesignCondition> conditions() {
        return items.stream().map(Item::condition).toList();
    }

    public List<String> texts() {
        return conditions().stream().map(DesignCondition::text).toList();
    }

    public List<String> prerequisiteTexts() {
        return prerequisites.stream().map(DesignCondition::text).toList();
    }

    /// Returns `3 conditions`, or without any `1 prerequisite`; empty if there is neither.
    public Optional<String> count() {
        return items.isEmpty()
                ? Optional.of(Plural.of(prerequisites.size(), "prerequisite")).filter(_ -> !prerequisites.isEmpty())
                : Optional.of(Plural.of(items.size(), "condition"));
    }

    /// Returns what some verdicts depend on apart from the purchases, the most important first.
    public List<String> besidePurchases(List<RequirementVerdict> verdicts) {
        return items.stream()
                .filter(item -> !item.condition().equals(PURCHASES) && item.concerns(verdicts))
                .map(item -> item.condition().text())
                .toList();
    }

    /// Returns a verdict with the numbers of its conditions, such as `Met if 1, 3`. One that is Met cites what it
    /// shares with another, such as `Met, given 1`.
    public String describe(RequirementVerdict verdict) {
        return describe(verdict.finalVerdict(), List.of(verdict));
    }

    /// Does the same for the verdicts of several workloads, which have the same state.
    public String describe(RequirementSummary result) {
        return describe(result.verdict(), result.verdicts());
    }

    private String describe(String verdict, List<RequirementVerdict> verdicts) {
        String numbers = IntStream.range(0, items.size())
                .filter(index -> items.get(index).concerns(verdicts))
                .mapToObj(index -> String.valueOf(index + 1))
                .collect(Collectors.joining(", "));
        return verdict
                + switch (verdicts.getFirst().finalState()) {
                    case MET_IF -> " " + numbers;
                    case MET -> numbers.isEmpty() ? "" : ", given " + numbers;
                    case UNKNOWN, NOT_MET -> "";
                };
    }
}
