package io.faultline.planning.inventory.reader;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the clusters of an RVTools export, adding the datacenter or vCenter Server to a name that several have.
final class RvToolsClusters {

    /// A cluster name is unique only within its datacenter.
    record Place(String cluster, String datacenter, String server) {}

    record PlaceColumns(int cluster, int datacenter, int server) {

        static PlaceColumns of(TableCursor table) {
            return new PlaceColumns(
                    table.column("Cluster", "vInfoCluster", "vHostCluster"),
                    table.column("Datacenter", "vInfoDataCenter", "vHostDatacenter"),
                    table.column("VI SDK Server", "vInfoVISDKServer", "vHostVISDKServer"));
        }

        Place read(TableCursor table) {
            return new Place(table.reference(cluster), table.text(datacenter), table.text(server));
        }
    }

    private final Map<String, Set<Place>> byName;
    private final Map<Place, String> names = new HashMap<>();
    private final ImportNotes notes;

    /// Only one sheet decides which names repeat, because anonymizing can rename a datacenter in just one of them.
    RvToolsClusters(List<Place> ofHosts, List<Place> ofVms, ImportNotes notes) {
        this.notes = notes;
        boolean hostsTell = ofHosts.stream().anyMatch(place -> !place.cluster().isEmpty());
        byName = (hostsTell ? ofHosts : ofVms)
                .stream()
                        .filter(place -> !place.cluster().isEmpty())
                        .collect(Collectors.groupingBy(Place::cluster, Collectors.toSet()));
    }

    String name(Place place) {
        return names.computeIfAbsent(place, this::qualify);
    }

    private String qualify(Place place) {
        Set<Place> namesakes = byName.getOrDefault(place.cluster(), Set.of());
        String qualifier = Stream.<Function<Place, String>>of(Place::datacenter, Place::server)
                .filter(part -> namesakes.stream()
                                .map(part)
                                .filter(text -> !text.isEmpty())
                                .distinct()
                                .count()
                        > 1)
                .map(part -> part.apply(place))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
        if (qualifier.isEmpty()) {
            return place.cluster();
        }
        notes.add("Several clusters are named " + ImportNotes.quote(place.cluster())
                + ", so the datacenter or vCenter Server is added to their names.");
        return place.cluster() + " (" + qualifier + ")";
    }
}
