package io.faultline.planning.report.json;

import io.faultline.advisor.format.AdviceJson;
import io.faultline.advisor.format.TargetText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.ArchitectureName;
import io.faultline.planning.result.verdict.Check;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The choice of architecture as JSON; `advice.schema.json` describes it.
final class ArchitectureJson {
    private ArchitectureJson() {}

    static void addTo(ObjectNode node, DesignResult design) {
        design.choice()
                .filter(_ -> design.isBuilt())
                .ifPresentOrElse(
                        choice -> node.set(
                                "architecture",
                                architecture(design.architecture(), choice.reason(), choice.trace())
                                        .put("label", choice.label())),
                        () -> node.putNull("architecture"));
        design.assumedHeadroom().ifPresent(percent -> node.put("assumedHeadroomPercent", percent));
    }

    static ArrayNode others(DesignResult recommended) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        recommended.choice().stream()
                .flatMap(choice -> choice.others().stream())
                .forEach(other -> {
                    ObjectNode node = array.addObject();
                    node.set("architecture", architecture(other.name(), other.reason(), other.trace()));
                    node.put("fits", other.best().isPresent());
                    other.best().ifPresent(best -> {
                        node.put("title", best.title())
                                .putObject("cost")
                                .put("class", best.cost().grade());
                        node.set("toGet", AssessmentJson.changes(best.changes()));
                    });
                });
        return array;
    }

    private static ObjectNode architecture(ArchitectureName name, Check reason, List<Check> trace) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("key", TargetText.key(name.type()))
                .put("name", name.text())
                .put("reason", reason.text());
        return AdviceJson.cite(node, reason.rule()).set("trace", EvidenceJson.checks(trace));
    }
}
