package io.faultline.cli.rules;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.library.RuleFile;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/// The rules of `--rules` that have no card and no test suite. Every output names them.
public record UntestedRules(List<String> ids) {

    public static UntestedRules of(Advisor advisor) {
        return new UntestedRules(advisor.library().rules().stream()
                .filter(RuleFile::isUntested)
                .map(RuleFile::id)
                .toList());
    }

    /// Returns a text for people, which starts with a notice if there are such rules.
    public String mark(String text) {
        return ids.isEmpty() ? text : "This result uses untested rules: " + String.join(", ", ids) + ".\n\n" + text;
    }

    /// Adds `untestedRules` if there are any, and returns the same object.
    public ObjectNode mark(ObjectNode json) {
        ids.forEach(id -> json.withArrayProperty("untestedRules").add(id));
        return json;
    }
}
