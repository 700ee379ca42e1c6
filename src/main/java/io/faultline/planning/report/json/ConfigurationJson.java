package io.faultline.planning.report.json;

import io.faultline.advisor.format.AdviceJson;
import io.faultline.advisor.format.TargetText;
import io.faultline.planning.result.hardware.HostConfiguration;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The configuration of a design as JSON; `advice.schema.json` describes it.
final class ConfigurationJson {

    private ConfigurationJson() {}

    static void addTo(ObjectNode design, HostConfiguration configuration) {
        ObjectNode node = design.putObject("configuration")
                .put(
                        "strategy",
                        AdviceJson.word(configuration.asTarget().strategy().orElseThrow()))
                .put("hosts", configuration.primaryHosts())
                .put("target", "{ " + String.join(", ", TargetText.entries(configuration.asTarget())) + " }");
        configuration.limitingResource().ifPresent(use -> node.put("limitingResource", use.resource()));
        ArrayNode utilization = node.putArray("utilization");
        configuration
                .utilization()
                .forEach(use -> utilization
                        .addObject()
                        .put("resource", use.resource())
                        .put("percent", Math.rint(use.percent() * 10) / 10)
                        .put("limitPercent", use.limitPercent())
                        .put("detail", use.detail()));
        ObjectNode description = node.putObject("description");
        configuration.rows().forEach(description::put);
    }
}
