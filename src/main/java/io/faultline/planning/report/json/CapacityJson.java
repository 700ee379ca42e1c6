package io.faultline.planning.report.json;

import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.StorageChain;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes the memory sum and the storage chains of a design.
final class CapacityJson {

    private CapacityJson() {}

    static void addTo(ObjectNode node, DesignSizing sizing) {
        sizing.memorySum()
                .ifPresent(sum -> node.putObject("memorySum")
                        .put("todayBytes", sum.today())
                        .put("growthBytes", sum.growth())
                        .put("headroomBytes", sum.headroom())
                        .put("totalBytes", sum.total()));
        for (StorageChain chain : sizing.storage()) {
            ArrayNode steps = node.withArrayProperty("storageChains")
                    .addObject()
                    .put("site", chain.primarySite() ? "primary" : "second")
                    .put("note", chain.note())
                    .putArray("steps");
            chain.steps()
                    .forEach(step -> steps.addObject()
                            .put(
                                    "kind",
                                    step.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'))
                            .put("label", step.label())
                            .put("bytes", step.bytes()));
        }
    }
}
