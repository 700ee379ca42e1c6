package io.faultline.planning.workshop;

import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader.PolicyFile;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.assessment.compliance.ComplianceBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The policy file of `--policy`, which a scenario can tighten but not loosen.
///
/// @param library tells which rules enforce the file
public record StandardPolicy(PolicyFile file, RuleLibrary library) {

    /// Returns the scenario under this policy. It loses its date, with which it could revive an expired exception.
    public Scenario applyTo(Scenario scenario) {
        Stream<RuleExemption> permitted =
                scenario.exemptions().stream().filter(exemption -> !isEnforcedBy(exemption.rule()));
        return scenario.withPolicy(policy().tightenedBy(scenario.policy()))
                .withExemptions(
                        Stream.concat(file.exemptions().stream(), permitted).toList())
                .withAssessmentDate(Optional.empty());
    }

    public OrganizationPolicy policy() {
        return file.policy();
    }

    /// Returns the file's exceptions that concern a cluster, including expired ones.
    public List<RuleExemption> exemptionsFor(String cluster) {
        return file.exemptions().stream()
                .filter(entry -> entry.concerns(cluster))
                .toList();
    }

    /// Returns whether only the file can disable a rule: a custom policy rule, or the rule of a limit that it sets.
    public boolean isEnforcedBy(String id) {
        return Stream.concat(Stream.of(id), RuleHistory.portedTo(id).stream())
                .flatMap(rule -> library.find(rule).stream())
                .filter(RuleFile::enforcesPolicy)
                .anyMatch(rule -> library.customRules().containsKey(rule.id())
                        || ComplianceBuilder.decidesLimit(rule.id(), policy()));
    }

    /// Returns whether a scenario already has all limits of this policy, and no exception that it would refuse.
    public boolean isPartOf(Scenario scenario) {
        Scenario governed = applyTo(scenario).forCluster("");
        return governed.policy().withName("").equals(scenario.policy().withName(""))
                && governed.exemptions().containsAll(scenario.forCluster("").exemptions());
    }
}
