package io.faultline.planning.report.text;

import io.faultline.advisor.Advice;
import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.DesignAssumptions;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.DesignFinding;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The wording of what a verdict rests on and what it leaves out, shared by the pages and the decision record.
public final class EvidenceText {

    private EvidenceText() {}

    /// Returns the assessment date and the policy; empty if there is neither.
    public static String basis(Scenario scenario) {
        OrganizationPolicy policy = scenario.policy();
        String terms = policy.describe().isEmpty()
                ? ""
                : "Policy: " + String.join(", ", policy.describe())
                        + (policy.name().isEmpty() ? "." : " (" + policy.name() + ").");
        return (scenario.assessmentDate()
                                .map(date -> "Assessment date: " + date + ". ")
                                .orElse("")
                        + terms)
                .strip();
    }

    /// Returns one sentence for each exception and for each shipped rule that a custom rule replaces.
    public static List<String> exceptions(DesignResult design) {
        return Stream.concat(
                        exceptions(design.scenario()).stream(),
                        design.advice().replacements().stream().map(Advice.Replacement::text))
                .toList();
    }

    public static List<String> exceptions(Scenario scenario) {
        return scenario.exemptions().stream()
                .map(exemption -> exception(exemption, scenario))
                .toList();
    }

    /// Returns a sentence with the expiry date and the reason of an exception.
    public static String exception(RuleExemption exemption, Scenario scenario) {
        return exemption.rule()
                + (scenario.off().contains(exemption.rule())
                        ? " is disabled"
                                + exemption
                                        .expires()
                                        .map(date -> " until " + date)
                                        .orElse("")
                        : " applies again; its exception expired on "
                                + exemption.expires().orElseThrow())
                + (exemption.reason().isEmpty() ? ". No reason is recorded." : ". Reason: " + exemption.reason());
    }

    /// Returns `CPU load; Drain time`: the subjects that were not checked.
    public static String subjects(List<Check> notChecked) {
        return notChecked.stream().map(Check::summary).distinct().collect(Collectors.joining("; "));
    }

    /// Returns the values that a check depends on and the scenario leaves out.
    public static Stream<ScenarioField<?>> missingValues(DesignResult design) {
        return design.requirements().stream()
                .<ScenarioField<?>>flatMap(verdict -> new DesignAssumptions(design).missingFields(verdict).stream())
                .distinct();
    }

    /// Returns ` (DME-002, DCU-001)`.
    public static String rules(Change change) {
        return change.causes().isEmpty()
                ? ""
                : change.causes().stream().map(Check::rule).collect(Collectors.joining(", ", " (", ")"));
    }

    public static String finding(DesignFinding found) {
        return found.applies()
                ? AdviceText.weight(found.finding().weight()) + ": "
                        + found.finding().text()
                : "Does not apply: " + found.finding().text() + " " + found.notApplicable();
    }

    /// Returns the reasons, the questions and the conditions of a verdict, as sentences.
    public static List<String> details(RequirementVerdict verdict) {
        String lead = verdict.finalState() == VerdictState.UNKNOWN ? "Also required: " : "";
        Stream<String> conditions = verdict.finalState() == VerdictState.NOT_MET
                ? Stream.of()
                : verdict.conditions().stream().map(change -> lead + change.text() + ".");
        return Stream.concat(
                        Stream.concat(verdict.reasons().stream(), verdict.questions().stream())
                                .filter(check -> verdict.finalState() != VerdictState.NOT_MET
                                        || check.result() == CheckOutcome.FAILED)
                                .map(Phrases::cite),
                        Stream.concat(conditions, verdict.limits().stream().map(Phrases::cite)))
                .toList();
    }
}
