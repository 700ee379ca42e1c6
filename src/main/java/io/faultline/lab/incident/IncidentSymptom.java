package io.faultline.lab.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.source.YamlNode;
import io.faultline.source.YamlTemplate;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/// All that the learner sees of an incident. None of it depends on the cause.
///
/// @param targets the objects to which it applies
public record IncidentSymptom(String id, List<IncidentTarget> targets, YamlTemplate template) {
    /// The texts and scripts for one object.
    ///
    /// @param prepare runs before the cause
    /// @param script makes the symptom appear
    /// @param finish follows the repairs
    public record Details(
            List<Ticket> tickets, List<ScriptLine> prepare, List<ScriptLine> script, List<ScriptLine> finish) {}

    static IncidentSymptom read(String id, YamlNode root, List<IncidentTarget> targets, Collection<String> tags) {
        root.onlyKeys(
                "title",
                "object",
                "requires",
                "excludes",
                "tickets",
                "permitted",
                "prepare",
                "script",
                "finish",
                "acceptance",
                "guards",
                "healthExceptions",
                "hints");
        YamlNode pool = root.required("object");
        List<String> pools =
                targets.stream().map(IncidentTarget::pool).distinct().toList();
        if (!pools.contains(pool.text()) && pool.isText()) {
            pool.reportUnknown("The object pool", pools);
        }
        CatalogFields.nonEmpty(root.required("acceptance"));
        TagFilter filter = TagFilter.read(root, tags);
        return new IncidentSymptom(
                id,
                targets.stream()
                        .filter(target -> target.pool().equals(pool.text()) && filter.accepts(target))
                        .toList(),
                root.asTemplate());
    }

    Details details(Map<String, String> values, int ticketNumber) {
        return template.read(
                values,
                root -> new Details(
                        tickets(root, values, ticketNumber),
                        CatalogFields.script(CatalogFields.list(root, "prepare"), values),
                        CatalogFields.script(CatalogFields.list(root, "script"), values),
                        CatalogFields.script(CatalogFields.list(root, "finish"), values)));
    }

    private static List<Ticket> tickets(YamlNode root, Map<String, String> values, int number) {
        String title = CatalogFields.text(root.required("title"), values);
        String permitted = root.optional("permitted")
                .map(node -> CatalogFields.text(node, values))
                .orElse("");
        return CatalogFields.nonEmpty(root.required("tickets")).stream()
                .map(node -> node.onlyKeys("from", "text"))
                .map(node -> new Ticket(
                        number,
                        title,
                        CatalogFields.text(node.required("from"), values),
                        CatalogFields.text(node.required("text"), values),
                        permitted))
                .toList();
    }
}
