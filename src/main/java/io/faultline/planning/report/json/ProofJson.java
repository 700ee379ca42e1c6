package io.faultline.planning.report.json;

import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Evidence;
import io.faultline.planning.simulation.Measured;
import io.faultline.planning.simulation.OmittedValues;
import io.faultline.source.Quantity;
import java.time.Duration;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// The simulation of a design as JSON, for `advise FILE --prove`. Field names are public API.
public final class ProofJson {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private ProofJson() {}

    public static ObjectNode of(DesignProof proof) {
        ObjectNode node = JSON.objectNode();
        ArrayNode technologies = node.putArray("technologies");
        proof.design()
                .advice()
                .design()
                .core()
                .forEach(option -> technologies.add(option.technology().name()));
        if (proof.fabric().isEmpty()) {
            return node.put("problem", proof.problem());
        }
        ArrayNode assumed = node.putArray("assumed");
        proof.fabric().get().assumed().forEach(assumed::add);
        node.set("notSimulated", notSimulated(proof.design()));
        node.put("blueprint", proof.fabric().get().text());
        ArrayNode needs = node.putArray("needs");
        proof.evidence().forEach(evidence -> needs.add(evidence(evidence)));
        return node;
    }

    private static ArrayNode notSimulated(DesignResult design) {
        ArrayNode omissions = JSON.arrayNode();
        OmittedValues.of(design.design())
                .forEach(omission -> omissions
                        .addObject()
                        .put("key", omission.key())
                        .put("value", omission.value())
                        .put("reason", omission.reason()));
        return omissions;
    }

    private static ObjectNode evidence(Evidence evidence) {
        ObjectNode node = JSON.objectNode().put("need", evidence.need().key());
        ArrayNode runs = node.putArray("runs");
        for (Measured measured : evidence.runs()) {
            ObjectNode run = runs.addObject()
                    .put("run", measured.accident().run() + 1)
                    .put(
                            "at",
                            Quantity.print(
                                    Duration.ofNanos(measured.accident().at().micros() * 1_000)))
                    .put("vm", measured.vm())
                    .put("rpo", Quantity.print(measured.rpo()))
                    .put("rto", measured.rto().map(Quantity::print).orElse(null))
                    .put("withinClaim", measured.withinEstimate())
                    .put("withinDemand", measured.withinTargets());
            ArrayNode script = run.putArray("script");
            measured.done().forEach(line -> script.add(line.timed()));
        }
        return node;
    }
}
