package io.faultline.lab.reader;

import io.faultline.lab.Guard.OutageRule;
import io.faultline.source.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads a constraint with `never: outage`.
@NullMarked
final class OutageRuleReader {

    private OutageRuleReader() {}

    /// Returns the rule of a constraint; empty if that forbids an event instead.
    static Optional<OutageRule> read(YamlNode guard, List<String> steps) {
        YamlNode never = guard.required("never");
        if (!never.isText() || !never.text().equals("outage")) {
            guard.optional("except")
                    .ifPresent(node ->
                            node.report("'except' requires 'never: outage'.", "Use 'where' to narrow an event."));
            return Optional.empty();
        }
        guard.optional("fail")
                .ifPresent(
                        node -> node.report("An outage has its own message, which names the VMs.", "Remove 'fail'."));
        return Optional.of(new OutageRule(guard.optional("except").map(YamlNode::list).orElse(List.of()).stream()
                .map(node -> permitted(node.onlyKeys("of", "by", "from"), steps))
                .toList()));
    }

    private static OutageRule.Permitted permitted(YamlNode node, List<String> steps) {
        node.optional("by")
                .filter(by -> !by.text().equals("fault"))
                .ifPresent(by -> by.reportUnknown("The cause", List.of("fault")));
        node.optional("from")
                .filter(step -> !steps.contains(step.text()))
                .ifPresent(step -> step.reportUnknown("The step", steps));
        return new OutageRule.Permitted(
                node.optional("of").stream()
                        .flatMap(names -> names.isList() ? names.list().stream() : Stream.of(names))
                        .map(YamlNode::text)
                        .toList(),
                node.has("by"),
                node.optional("from").map(YamlNode::text));
    }
}
