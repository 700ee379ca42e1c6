package io.faultline.planning.workshop.edit;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.BETWEEN_SITES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.COMPATIBILITY_MODE;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.DRAIN_WINDOW;
import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.GROWTH_YEARS;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORE_RESERVE;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY_RESERVE;
import static io.faultline.advisor.ScenarioField.INITIAL_REPLICATION_WINDOW;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RECOVERY_POINTS;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_CAPACITY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.TO_AZURE;
import static io.faultline.advisor.ScenarioField.USABLE_CAPACITY;
import static io.faultline.advisor.ScenarioField.VM_MEMORY;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;
import static io.faultline.advisor.ScenarioField.WITNESS_APART;
import static io.faultline.advisor.ScenarioField.WITNESS_KIND;
import static io.faultline.advisor.ScenarioField.WRITES;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Selects the scenario values to ask for, from what the design rules report as missing.
public final class OpenQuestions {

    /// Settings that have a default, and answers that only stand in for figures.
    private static final Set<ScenarioField<?>> OPTIONAL = Set.of(
            GROWTH_PERCENT,
            GROWTH_YEARS,
            HOST_MEMORY_RESERVE,
            HOST_CORE_RESERVE,
            DRAIN_WINDOW,
            INITIAL_REPLICATION_WINDOW,
            RECOVERY_POINTS,
            RESILIENCY,
            COMPATIBILITY_MODE,
            NEW_HOSTS,
            USABLE_CAPACITY,
            SPARE_MEMORY_FOR_ONE_HOST,
            SECOND_SITE_CAPACITY);

    private static final Set<ScenarioField<?>> AT_SECOND_SITE = Set.of(
            SECOND_SITE_HOSTS,
            SECOND_SITE_HOST_MEMORY,
            SECOND_SITE_HOST_CORES,
            SECOND_SITE_STORAGE,
            SECOND_SITE_WINDOWS,
            SECOND_SITE_CAPACITY,
            BETWEEN_SITES);

    private OpenQuestions() {}

    /// Returns the missing values that can change the recommendation, the most decisive first: whether what it buys
    /// exists already, what leaves its verdict open, what it holds under, what leaves an alternative open, and what
    /// skipped checks need.
    ///
    /// @param designs the recommended one first
    public static List<ScenarioField<?>> ranked(List<DesignResult> designs, Scenario assessed) {
        if (designs.isEmpty()) {
            return List.of();
        }
        DesignResult first = designs.getFirst();
        // A design on new hosts buys a site or an array without asking whether there is one.
        Stream<ScenarioField<?>> bought = Stream.of(SECOND_SITE, SHARED_STORAGE)
                .filter(field -> !assessed.have().has(field)
                        && first.design().values().isProposed(field)
                        && first.design().values().isYes(field))
                .map(field -> field);
        return Stream.of(
                        bought,
                        missing(first.questions(), first, assessed),
                        missing(first.limits(), first, assessed),
                        designs.stream()
                                .skip(1)
                                .filter(other -> other.state() != VerdictState.NOT_MET)
                                .flatMap(other -> missing(other.questions(), other, assessed)),
                        missing(first.checks(CheckOutcome.NOT_CHECKED), first, assessed))
                .flatMap(fields -> fields)
                .filter(field -> !OPTIONAL.contains(field) && !isForNewHosts(field, assessed))
                .distinct()
                .toList();
    }

    /// Returns the missing values that answer a check. For a question about values that contradict each other, it
    /// returns those values. The list may be empty.
    public static List<ScenarioField<?>> fieldsOf(Check check, DesignResult design, Scenario assessed) {
        List<ScenarioField<?>> missing =
                missing(List.of(check), design, assessed).toList();
        return check.result() == CheckOutcome.OPEN && OPTIONAL.containsAll(missing)
                ? relevant(named(check), design, assessed).toList()
                : missing;
    }

    /// Returns the missing values that would settle a condition. The list may be empty.
    public static List<ScenarioField<?>> fieldsOf(DesignCondition condition, DesignResult design, Scenario assessed) {
        Stream<ScenarioField<?>> fields = condition.fields().isEmpty() && condition.kind() == DesignCondition.Kind.LIMIT
                ? design.limits().stream()
                        .filter(limit -> limit.rule().equals(condition.rule()))
                        .flatMap(OpenQuestions::named)
                : condition.fields().stream();
        return unknown(relevant(fields, design, assessed), design, assessed)
                .distinct()
                .toList();
    }

    /// Returns whether a field is asked about the new hosts, because the existing ones are replaced.
    public static boolean isForNewHosts(ScenarioField<?> field, Scenario scenario) {
        return HostReplacement.replaces(scenario, field);
    }

    /// Returns whether the policy or another answer makes a question pointless.
    public static boolean isRuledOut(ScenarioField<?> field, Scenario scenario) {
        if (field.equals(AZURE) || field.equals(TO_AZURE)) {
            return !scenario.policy().allowCloudServices();
        }
        return AT_SECOND_SITE.contains(field) && scenario.have().secondSite() == Told.NO;
    }

    private static Stream<ScenarioField<?>> missing(List<Check> checks, DesignResult design, Scenario assessed) {
        Stream<ScenarioField<?>> fields =
                checks.stream().sorted(Comparator.comparing(Check::topic)).flatMap(OpenQuestions::named);
        return unknown(relevant(fields, design, assessed), design, assessed);
    }

    private static Stream<ScenarioField<?>> unknown(
            Stream<ScenarioField<?>> fields, DesignResult design, Scenario assessed) {
        Holdings known = assessed.together().have();
        return fields.filter(field -> !design.design().values().isStated(field))
                .filter(field -> !known.has(field) || isForNewHosts(field, assessed));
    }

    private static Stream<ScenarioField<?>> relevant(
            Stream<ScenarioField<?>> fields, DesignResult design, Scenario assessed) {
        return fields.filter(field -> !isRuledOut(field, assessed))
                .filter(field -> !field.equals(TO_AZURE) || design.design().replicatesTo(ReplicaTarget.AZURE_REGION));
    }

    private static Stream<ScenarioField<?>> named(Check check) {
        return (check.fields().isEmpty() ? about(check.piece()) : check.fields()).stream();
    }

    /// Returns the likely fields for a rule that names none.
    private static List<ScenarioField<?>> about(Piece piece) {
        return switch (piece) {
            case WITNESS -> List.of(WITNESS, WITNESS_KIND, WITNESS_APART);
            case MEMORY -> List.of(HOST_MEMORY, VM_MEMORY, SECOND_SITE_HOST_MEMORY);
            case VOLUME -> List.of(SECOND_VOLUME);
            case DRIVES -> List.of(LOCAL_DRIVES, CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE, CACHE_DRIVES);
            case NETWORK -> List.of(STORAGE_NETWORK);
            case LINE -> List.of(WRITES, BETWEEN_SITES, TO_AZURE);
            case WINDOWS -> List.of(WINDOWS);
            case HOSTS -> List.of(HOSTS);
            case SHARED_STORAGE -> List.of(SHARED_STORAGE);
            case DATACENTER -> List.of(DATACENTER_EDITION);
            case PROCESSORS -> List.of(PROCESSORS);
            case AZURE -> List.of(AZURE);
            case SECOND_SITE -> List.of(SECOND_SITE, SECOND_SITE_HOSTS);
            case SETTING, OTHER -> List.of();
        };
    }
}
