package io.faultline.lab.incident;

import io.faultline.source.YamlNode;
import io.faultline.source.YamlTemplate;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// A cause of the catalog, as far as a draw needs it. [CauseDetails] has the rest of its file.
///
/// @param targets the objects to which it applies
/// @param conflicts the IDs of causes with which it is never combined
/// @param variants at least one set of its own values
/// @param age the time between its setup and the symptom
public record IncidentCause(
        CauseSummary summary,
        IncidentSymptom symptom,
        List<IncidentTarget> targets,
        List<String> conflicts,
        List<Map<String, String>> variants,
        DurationRange age,
        YamlTemplate template) {
    private static final DurationRange DEFAULT_AGE = DurationRange.of(Duration.ofHours(2), Duration.ofDays(2));

    public String id() {
        return summary.id();
    }

    /// Returns the queries of its evidence in each variant, for its first object.
    public List<String> queries() {
        return variants.stream()
                .map(variant -> CatalogFields.merge(targets.getFirst().values(), variant))
                .flatMap(values -> template.read(values, root -> CauseDetails.read(root, values)).evidence().stream())
                .map(evidence -> evidence.query().command())
                .distinct()
                .toList();
    }

    /// Returns whether a hard incident can have both causes.
    public boolean combinesWith(IncidentCause other) {
        return !id().equals(other.id())
                && symptom.id().equals(other.symptom.id())
                && !conflicts.contains(other.id())
                && !other.conflicts.contains(id())
                && !Collections.disjoint(targets, other.targets);
    }

    static IncidentCause read(
            String id,
            YamlNode root,
            Map<String, IncidentSymptom> symptoms,
            Collection<String> tags,
            Collection<String> causeIds) {
        root.onlyKeys(
                "title",
                "topic",
                "symptom",
                "requires",
                "excludes",
                "conflicts",
                "variants",
                "set",
                "age",
                "setup",
                "evidence",
                "repair",
                "repairHint",
                "alternatives",
                "workarounds",
                "healthExceptions",
                "explanation",
                "prevention",
                "lab");
        CauseSummary summary = readSummary(id, root);
        CatalogFields.list(root, "conflicts").stream()
                .filter(other -> !causeIds.contains(other.text()))
                .forEach(other -> other.reportUnknown("The cause", causeIds));
        TagFilter filter = TagFilter.read(root, tags);
        YamlNode name = root.required("symptom");
        if (!symptoms.containsKey(name.text()) && name.isText()) {
            name.reportUnknown("The symptom", symptoms.keySet());
        }
        root.check();
        IncidentSymptom symptom = Objects.requireNonNull(symptoms.get(name.text()));
        List<IncidentTarget> targets =
                symptom.targets().stream().filter(filter::accepts).toList();
        if (targets.isEmpty()) {
            name.report(
                    "The cause applies to no object of the symptom '" + symptom.id() + "'.",
                    "Compare 'requires' and 'excludes' in both files with the tags of the environments.");
        }
        List<Map<String, String>> variants = CatalogFields.list(root, "variants").stream()
                .map(CatalogFields::values)
                .toList();
        return new IncidentCause(
                summary,
                symptom,
                targets,
                CatalogFields.words(root, "conflicts"),
                variants.isEmpty() ? List.of(Map.of()) : variants,
                root.optional("age").map(DurationRange::read).orElse(DEFAULT_AGE),
                root.asTemplate());
    }

    private static CauseSummary readSummary(String id, YamlNode root) {
        YamlNode title = root.required("title");
        if (title.text().contains("{{")) {
            title.report("The title of a cause cannot have placeholders.", "Name the objects in 'explanation'.");
        }
        YamlNode topic = root.required("topic");
        List<IncidentTopic> topics = Stream.of(IncidentTopic.values())
                .filter(one -> one != IncidentTopic.ALL)
                .toList();
        Optional<IncidentTopic> found = topics.stream()
                .filter(one -> one.id().equalsIgnoreCase(topic.text()))
                .findFirst();
        if (found.isEmpty() && topic.isText()) {
            topic.reportUnknown(
                    "The topic", topics.stream().map(IncidentTopic::id).toList());
        }
        return new CauseSummary(
                id,
                title.text(),
                found.orElse(IncidentTopic.ALL),
                root.optional("lab").map(YamlNode::text));
    }
}
