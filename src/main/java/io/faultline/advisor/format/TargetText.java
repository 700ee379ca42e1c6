package io.faultline.advisor.format;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.source.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads and writes the `target:` section of a scenario.
public final class TargetText {

    private TargetText() {}

    static TargetHardware read(YamlNode node) {
        if (node.isText()) {
            return new TargetHardware(
                    Optional.of(node.oneOf(TargetHardware.Strategy.class, TargetHardware.Strategy::title)),
                    Optional.empty(),
                    Holdings.NEW);
        }
        node.onlyKeys(Stream.concat(
                        Stream.of("strategy", "architecture", "compare", "storage"),
                        TargetHardware.FIELDS.stream().map(TargetHardware::keyOf))
                .toList());
        Optional<StandardArchitecture> architecture = node.optional("architecture")
                .map(value -> value.oneOf(StandardArchitecture.class, StandardArchitecture::title));
        List<StandardArchitecture> compared = node.optional("compare").stream()
                .flatMap(value -> value.isText() ? Stream.of(value) : value.list().stream())
                .map(value -> value.oneOf(StandardArchitecture.class, StandardArchitecture::title))
                .toList();
        long choices = Stream.of("architecture", "compare").filter(node::has).count();
        if (choices > 0 && choices == node.entries().size()) {
            return TargetHardware.NONE.withArchitecture(architecture).withCompared(compared);
        }
        TargetHardware.Strategy strategy = node.optional("strategy")
                .map(value -> value.oneOf(TargetHardware.Strategy.class, TargetHardware.Strategy::title))
                .orElse(TargetHardware.Strategy.REPLACE);
        var target = new TargetHardware(
                Optional.of(strategy),
                node.optional("storage")
                        .map(value -> value.oneOf(TargetHardware.Storage.class, TargetHardware.Storage::title)),
                Holdings.NEW,
                architecture,
                compared);
        node.check(); // a misspelled strategy would make valid keys look wrong
        for (ScenarioField<?> field : TargetHardware.FIELDS) {
            target = read(target, field, node);
        }
        node.check();
        target.socketError()
                .ifPresent(
                        error -> node.required("hostCores").report(error, "State the cores of all sockets together."));
        return target;
    }

    private static <T> TargetHardware read(TargetHardware target, ScenarioField<T> field, YamlNode section) {
        String key = TargetHardware.keyOf(field);
        Answer<T> value = ScenarioReader.answer(
                section.optional(key), Holdings.NEW.typeOf(field).reader());
        if (value.isKnown() && !target.accepts(field)) {
            boolean pool = TargetHardware.POOL_FIELDS.contains(field);
            section.required(key)
                    .report(
                            "target." + key + " cannot be combined with "
                                    + (pool ? "storage: shared." : "strategy: keep."),
                            "Remove the key, or use " + (pool ? "storage: s2d." : "the strategy extend or replace."));
        }
        return target.withValues(target.values().with(field, value));
    }

    /// Returns each stated value as `key: value`.
    public static List<String> entries(TargetHardware target) {
        List<String> entries = new ArrayList<>();
        target.strategy().ifPresent(strategy -> entries.add("strategy: " + ScenarioText.camel(strategy)));
        target.architecture().ifPresent(named -> entries.add("architecture: " + ScenarioText.camel(named)));
        if (!target.compared().isEmpty()) {
            entries.add(target.compared().stream()
                    .map(TargetText::key)
                    .collect(Collectors.joining(", ", "compare: [", "]")));
        }
        target.storage().ifPresent(storage -> entries.add("storage: " + ScenarioText.camel(storage)));
        for (ScenarioField<?> field : TargetHardware.FIELDS) {
            target.values().text(field).ifPresent(value -> entries.add(TargetHardware.keyOf(field) + ": " + value));
        }
        return entries;
    }

    /// Returns an architecture as files write it, such as `clusterWithReplica`.
    public static String key(StandardArchitecture architecture) {
        return ScenarioText.camel(architecture);
    }
}
