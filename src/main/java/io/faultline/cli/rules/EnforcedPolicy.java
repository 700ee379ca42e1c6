package io.faultline.cli.rules;

import io.faultline.advisor.OrganizationPolicy;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.advisor.format.PolicyText;
import io.faultline.advisor.history.RuleHistory;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.cli.Answers;
import io.faultline.source.Problem;
import io.faultline.source.RetiredKeys;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The file of `--policy`, which a scenario can tighten but not loosen.
record EnforcedPolicy(String file, OrganizationPolicyReader.PolicyFile content) {

    static EnforcedPolicy read(Path file, RuleLibrary library) {
        String text = Answers.text(file);
        OrganizationPolicyReader.PolicyFile content = OrganizationPolicyReader.read(file.toString(), text);
        requireKnownRules(Yaml.read(file.toString(), text), library);
        return new EnforcedPolicy(file.toString(), content);
    }

    /// Refuses a scenario or policy file whose `off:` names a rule that the library lacks.
    static void requireKnownRules(YamlNode root, RuleLibrary library) {
        List<String> ids = library.ids();
        disabledRules(root)
                .filter(id -> !ids.contains(id.text()))
                .forEach(id -> id.report(RetiredKeys.unknownRule(id.file(), id.line(), id.text(), ids)));
        root.check();
    }

    private static Stream<YamlNode> disabledRules(YamlNode root) {
        return root.optional("off").stream()
                .flatMap(off -> off.list().stream())
                .map(entry -> entry.isMap() ? entry.required("rule") : entry);
    }

    /// Returns the scenario under this policy, without a date, and warns of each of its values that does not apply.
    ///
    /// @param source the scenario's file, for line numbers
    Scenario applyTo(Scenario scenario, YamlNode source, RuleLibrary library) {
        OrganizationPolicy merged = content.policy().tightenedBy(scenario.policy());
        Map<String, String> requested = PolicyText.values(scenario.policy());
        PolicyText.values(merged.withName(""))
                .forEach((key, value) -> source.optional("policy")
                        .flatMap(section -> section.optional(key))
                        .filter(_ -> !value.equals(requested.get(key)))
                        .ifPresent(node -> warn(
                                node,
                                node.path() + " cannot loosen " + file + ", so " + value + " applies.",
                                "Remove the key, or change the policy file.")));
        source.optional("assessmentDate")
                .ifPresent(node -> warn(
                        node,
                        "assessmentDate " + node.text() + " is ignored with --policy.",
                        "Use --date to assess on another day."));
        disabledRules(source)
                .filter(id -> enforcesPolicy(id.text(), library))
                .forEach(id -> warn(
                        id,
                        "The exception for " + id.text() + " is ignored, because the rule enforces the policy.",
                        "Move the exception to off: in " + file + "."));
        Stream<RuleExemption> permitted =
                scenario.exemptions().stream().filter(exemption -> !enforcesPolicy(exemption.rule(), library));
        return scenario.withPolicy(merged)
                .withExemptions(
                        Stream.concat(content.exemptions().stream(), permitted).toList())
                .withAssessmentDate(Optional.empty());
    }

    private static boolean enforcesPolicy(String id, RuleLibrary library) {
        return Stream.concat(library.find(id).stream(), RuleHistory.portedTo(id).flatMap(library::find).stream())
                .anyMatch(RuleFile::enforcesPolicy);
    }

    private static void warn(YamlNode node, String message, String suggestion) {
        Answers.warn(Problem.at(node.file(), node.line(), "", message).maybe(suggestion));
    }
}
