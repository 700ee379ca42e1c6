package io.faultline.planning.report;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.Origin;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.simulation.DesignValueRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Writes the configurations for a target side by side.
final class ConfigurationTable {

    private static final List<ScenarioField<?>> HARDWARE = List.of(
            ScenarioField.HOSTS,
            ScenarioField.HOST_MEMORY,
            ScenarioField.HOST_CORES,
            ScenarioField.SECOND_SITE_HOSTS,
            ScenarioField.SECOND_SITE_HOST_MEMORY,
            ScenarioField.SECOND_SITE_HOST_CORES,
            ScenarioField.SECOND_SITE_STORAGE,
            ScenarioField.CAPACITY_DRIVES,
            ScenarioField.CAPACITY_DRIVE_SIZE,
            ScenarioField.CAPACITY_MEDIA,
            ScenarioField.RESILIENCY,
            ScenarioField.STORAGE_NETWORK);

    private ConfigurationTable() {}

    /// Returns whether the table already states a proposed value of the design.
    static boolean shows(DesignResult design, DesignValueRow row) {
        return design.configuration().isPresent()
                && row.origin() == Origin.PROPOSED
                && HARDWARE.stream().anyMatch(field -> field.key().equals(row.key()));
    }

    static void write(SectionWriter out, List<DesignResult> designs, DesignResult selected) {
        List<String> columns = new ArrayList<>(List.of("Item"));
        List<Map<String, String>> configurations = new ArrayList<>();
        for (DesignResult design : designs) {
            design.configuration().ifPresent(configuration -> {
                columns.add(design.label() + (design.isSameDesign(selected) ? " (selected)" : ""));
                configurations.add(configuration.rows());
            });
        }
        if (!configurations.isEmpty()) {
            out.subsection("Configurations");
            out.table(
                    columns,
                    configurations.stream()
                            .flatMap(rows -> rows.keySet().stream())
                            .distinct()
                            .map(label -> TableRow.of(Stream.concat(
                                            Stream.of(label),
                                            configurations.stream().map(rows -> rows.getOrDefault(label, "–")))
                                    .toArray(String[]::new)))
                            .toList());
        }
    }
}
