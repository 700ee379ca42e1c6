package io.faultline.planning.workshop.edit;

import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.architecture.HostReplacement;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.QuestionFields;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Selects the scenario values to ask for, from what the design rules report as missing.
public final class OpenQuestions {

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
                .filter(field -> !field.isOptional() && !isForNewHosts(field, assessed))
                .distinct()
                .toList();
    }

    /// Returns the missing values that answer a check. For a question about values that contradict each other, it
    /// returns those values. The list may be empty.
    public static List<ScenarioField<?>> fieldsOf(Check check, DesignResult design, Scenario assessed) {
        List<ScenarioField<?>> missing =
                missing(List.of(check), design, assessed).toList();
        return check.result() == CheckOutcome.OPEN && missing.stream().allMatch(ScenarioField::isOptional)
                ? QuestionFields.relevant(QuestionFields.named(check), design, assessed)
                        .toList()
                : missing;
    }

    /// Returns the missing values that would settle a condition. The list may be empty.
    public static List<ScenarioField<?>> fieldsOf(DesignCondition condition, DesignResult design, Scenario assessed) {
        Stream<ScenarioField<?>> fields = condition.fields().isEmpty() && condition.kind() == DesignCondition.Kind.LIMIT
                ? design.limits().stream()
                        .filter(limit -> limit.rule().equals(condition.rule()))
                        .flatMap(QuestionFields::named)
                : condition.fields().stream();
        return unknown(QuestionFields.relevant(fields, design, assessed), design, assessed)
                .distinct()
                .toList();
    }

    /// Returns whether a field is asked about the new hosts, because the existing ones are replaced.
    public static boolean isForNewHosts(ScenarioField<?> field, Scenario scenario) {
        return HostReplacement.replaces(scenario, field);
    }

    private static Stream<ScenarioField<?>> missing(List<Check> checks, DesignResult design, Scenario assessed) {
        Stream<ScenarioField<?>> fields =
                checks.stream().sorted(Comparator.comparing(Check::topic)).flatMap(QuestionFields::named);
        return unknown(QuestionFields.relevant(fields, design, assessed), design, assessed);
    }

    private static Stream<ScenarioField<?>> unknown(
            Stream<ScenarioField<?>> fields, DesignResult design, Scenario assessed) {
        Holdings known = assessed.together().have();
        return fields.filter(field -> !design.design().values().isStated(field))
                .filter(field -> !known.has(field) || isForNewHosts(field, assessed));
    }
}
