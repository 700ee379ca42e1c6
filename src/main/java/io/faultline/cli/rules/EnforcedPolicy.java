package io.faultline.cli.rules;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.format.OrganizationPolicyReader;
import io.faultline.advisor.format.PolicyText;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.cli.Answers;
import io.faultline.planning.workshop.StandardPolicy;
import io.faultline.source.Problem;
import io.faultline.source.RetiredKeys;
import io.faultline.source.Yaml;
import io.faultline.source.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Reads the file of `--policy`, and warns of each value of a scenario that it overrides.
public record EnforcedPolicy(String file, OrganizationPolicyReader.PolicyFile content) {

    /// Reads a policy file, and refuses one that disables a rule that the library lacks.
    public static EnforcedPolicy read(Path file, RuleLibrary library) {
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
        var standard = new StandardPolicy(content, library);
        Scenario governed = standard.applyTo(scenario);
        Map<String, String> requested = PolicyText.values(scenario.policy());
        PolicyText.values(governed.policy().withName(""))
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
                .filter(id -> standard.isEnforcedBy(id.text()))
                .forEach(id -> warn(
                        id,
                        "The exception for " + id.text() + " is ignored, because the rule enforces the policy.",
                        "Move the exception to off: in " + file + "."));
        return governed;
    }

    private static void warn(YamlNode node, String message, String suggestion) {
        Answers.warn(Problem.at(node.file(), node.line(), "", message).maybe(suggestion));
    }
}
