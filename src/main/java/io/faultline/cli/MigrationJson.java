package io.faultline.cli;

import io.faultline.advisor.format.ScenarioText;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.migration.MigrationPlan;
import io.faultline.planning.environment.migration.MigrationTask;
import io.faultline.planning.environment.migration.VmReadiness;
import io.faultline.planning.environment.migration.VmScope;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Writes the scope and the work of leaving VMware, as `advice.schema.json` describes them.
final class MigrationJson {
    private MigrationJson() {}

    static void addTo(ObjectNode node, Environment environment) {
        VmScope.of(environment).namesOutOfScope().forEach(node.putArray("outOfScope")::add);
        MigrationPlan.of(environment).ifPresent(plan -> write(plan, node.putObject("leavingVmware")));
    }

    private static void write(MigrationPlan plan, ObjectNode node) {
        node.put("summary", plan.summary())
                .put("windows", plan.windows().toString())
                .put("notice", MigrationPlan.NOTICE);
        ArrayNode work = node.putArray("work");
        for (MigrationTask task : plan.work()) {
            ObjectNode entry = work.addObject()
                    .put("kind", ScenarioText.camel(task.kind()))
                    .put("title", task.title())
                    .put("detail", task.detail());
            task.vms().forEach(entry.putArray("vms")::add);
        }
        ArrayNode vms = node.putArray("vms");
        for (VmReadiness vm : plan.vms()) {
            vms.addObject()
                    .put("name", vm.name())
                    .put("operatingSystem", vm.operatingSystem())
                    .put("support", ScenarioText.camel(vm.support()))
                    .put("reason", vm.reason())
                    .put("source", vm.source())
                    .put("appliance", vm.appliance());
        }
        plan.sources().forEach(node.putArray("sources")::add);
    }
}
