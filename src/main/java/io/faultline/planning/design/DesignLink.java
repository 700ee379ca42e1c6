package io.faultline.planning.design;

import io.faultline.advisor.ScenarioField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A link from the primary site to another location.
///
/// @param field the scenario field that holds its speed
/// @param route such as `between the sites`
public record DesignLink(ScenarioField<Long> field, String route, long bitsPerSecond, boolean ordered) {

    static List<DesignLink> of(DesignValues values) {
        return Stream.of(
                        find(values, ScenarioField.BETWEEN_SITES, "between the sites"),
                        find(values, ScenarioField.TO_AZURE, "to Azure"),
                        find(values, ScenarioField.BACKUP_LINK, "to the backup location"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<DesignLink> find(DesignValues values, ScenarioField<Long> field, String route) {
        return values.find(field).map(speed -> new DesignLink(field, route, speed, values.isProposed(field)));
    }
}
