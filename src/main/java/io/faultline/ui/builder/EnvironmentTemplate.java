package io.faultline.ui.builder;

import io.faultline.blueprint.Blueprints;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.units.Plural;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A shipped blueprint from which a new environment can start.
record EnvironmentTemplate(String blueprint, String title, String description) {

    static final List<EnvironmentTemplate> ALL = Blueprints.names().stream()
            .filter(name -> !name.equals("introduction")) // its shortened timeouts have no field
            .map(EnvironmentTemplate::of)
            .toList();

    private static EnvironmentTemplate of(String blueprint) {
        EnvironmentDocument document = read(blueprint);
        String description = Stream.of(ItemKind.SITE, ItemKind.HOST, ItemKind.CLUSTER, ItemKind.VM)
                .filter(kind -> !document.names(kind).isEmpty())
                .map(kind -> Plural.of(document.names(kind).size(), kind.noun(), kind.noun() + "s"))
                .collect(Collectors.joining(" · "));
        return new EnvironmentTemplate(
                blueprint,
                document.name(),
                description
                        + (document.state().storage().pools().isEmpty() ? "" : " · Storage Spaces Direct")
                        + (document.replicatedVms().isEmpty() ? "" : " · Hyper-V Replica"));
    }

    EnvironmentDocument document() {
        return read(blueprint);
    }

    private static EnvironmentDocument read(String blueprint) {
        return EnvironmentDocument.read(blueprint, Blueprints.text(blueprint));
    }
}
