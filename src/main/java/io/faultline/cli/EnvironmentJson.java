package io.faultline.cli;

import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.current.MigrationMatrix;
import io.faultline.planning.result.current.MigrationMatrix.ProcessorGroup;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.failure.FailureResult;
import io.faultline.planning.result.failure.VmOutcome;
import io.faultline.source.Quantity;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Writes the `environment` key of the advice, as `advice.schema.json` describes it.
final class EnvironmentJson {

    private EnvironmentJson() {}

    static ObjectNode of(Environment environment, List<SizingFigure> figures) {
        ObjectNode node = JsonNodeFactory.instance
                .objectNode()
                .put("source", environment.source().title())
                .put("cluster", environment.title())
                .put("hosts", environment.hosts().size())
                .put("vms", environment.vms().size())
                .put("leftOut", environment.omitted().size());
        if (!environment.secondSite().isEmpty()) {
            node.put("secondSite", environment.secondSite());
        }
        environment.omitted().stream()
                .filter(vm -> vm.reason().equals(Environment.OmittedVm.OUT_OF_SCOPE))
                .map(Environment.OmittedVm::name)
                .forEach(node.putArray("outOfScope")::add);
        environment.platformNotice().ifPresent(notice -> node.put("notice", notice));
        environment.assumptions().forEach(node.putArray("assumptions")::add);
        environment.warnings().forEach(node.putArray("warnings")::add);
        MigrationJson.addTo(node, environment);
        ArrayNode sizing = node.putArray("figures");
        for (SizingFigure figure : figures) {
            ObjectNode entry = sizing.addObject().put("topic", figure.topic());
            figure.value().ifPresent(value -> entry.put("value", value));
            entry.put("detail", figure.detail()).put("weak", figure.weak());
        }
        MigrationMatrix matrix = environment.migrationMatrix();
        ArrayNode migration = node.putArray("liveMigration");
        for (ProcessorGroup from : matrix.groups()) {
            ObjectNode entry = migration.addObject().put("group", from.title());
            from.hosts().forEach(entry.putArray("hosts")::add);
            ArrayNode destinations = entry.putArray("to");
            matrix.groups().forEach(to -> destinations.add(name(matrix.compatibility(from, to))));
        }
        return node;
    }

    private static String name(MigrationMatrix.Compatibility compatibility) {
        return switch (compatibility) {
            case ALWAYS -> "yes";
            case WITH_COMPATIBILITY_MODE -> "withCompatibilityMode";
            case NEVER -> "no";
            case UNKNOWN_WITHOUT_MODE -> "unknownWithoutCompatibilityMode";
            case UNKNOWN -> "unknown";
            case SAME_HOST -> "noOtherHost";
        };
    }

    static ObjectNode of(InventoryAdvice.Sweep sweep) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        if (!sweep.problem().isEmpty()) {
            node.put("problem", sweep.problem());
        }
        ArrayNode failures = node.putArray("failures");
        for (FailureResult result : sweep.results()) {
            ArrayNode interrupted = failures.addObject()
                    .put("kind", ScenarioText.camel(result.failure().kind()))
                    .put("component", result.failure().component())
                    .put("summary", result.summary())
                    .put("note", result.note())
                    .putArray("interrupted");
            result.interrupted().forEach(outcome -> write(outcome, interrupted.addObject()));
        }
        return node;
    }

    private static void write(VmOutcome outcome, ObjectNode node) {
        node.put("vm", outcome.vm())
                .put("tier", outcome.tier())
                .put("simulated", outcome.simulated())
                .put("target", ScenarioText.camel(outcome.target()));
        if (outcome.isRecovered()) {
            node.put("host", outcome.host())
                    .put("rto", time(outcome.recovery().orElseThrow()))
                    .put("rpo", time(outcome.dataLoss()));
        }
        if (!outcome.reason().isEmpty()) {
            node.put("reason", outcome.reason());
        }
    }

    private static String time(Duration length) {
        return Quantity.print(Duration.ofMillis(length.toMillis()));
    }
}
