package io.faultline.planning.inventory;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What one or more inventory files contain. Names may be duplicated, and references need not resolve.
///
/// @param clusters only those for which the files have settings; hosts and VMs may name others
/// @param vms      all entries, including templates and VMs that are off
/// @param notes    rows and values that could not be read, and guesses about the files
/// @param files    the names of the files, without folders
/// @param collected the earliest date of collection that the files state; null if none does
public record Inventory(
        InventorySource source,
        List<InventoryCluster> clusters,
        List<InventoryHost> hosts,
        List<InventoryVm> vms,
        List<InventoryVolume> volumes,
        List<String> notes,
        List<String> files,
        @Nullable LocalDate collected) {

    public Inventory {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
        vms = List.copyOf(vms);
        volumes = List.copyOf(volumes);
        notes = List.copyOf(notes);
        // Inventories that earlier releases stored have no file names.
        files = List.copyOf(Objects.requireNonNullElse(files, List.of()));
    }

    /// Creates an inventory without file names or a date.
    public Inventory(
            InventorySource source,
            List<InventoryCluster> clusters,
            List<InventoryHost> hosts,
            List<InventoryVm> vms,
            List<InventoryVolume> volumes,
            List<String> notes) {
        this(source, clusters, hosts, vms, volumes, notes, List.of(), null);
    }

    @Override
    public String toString() {
        return source.title() + " inventory of " + hosts.size() + " hosts and " + vms.size() + " VMs";
    }
}
