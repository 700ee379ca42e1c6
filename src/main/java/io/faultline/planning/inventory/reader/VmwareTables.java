package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.planning.inventory.reader.RvToolsClusters.Place;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Joins the tables of an RVTools or Live Optics export.
final class VmwareTables {

    /// Notes that apply to many VMs, hosts or datastores, with their names.
    private final Map<String, Set<String>> sharedNotes = new LinkedHashMap<>();

    private final VmwareVms vms = new VmwareVms(this::noteOn);
    private final VmwareHosts hosts = new VmwareHosts(this::noteOn);
    private final Set<InventoryVolume> volumes = new LinkedHashSet<>();
    private final List<LocalDate> dates = new ArrayList<>();

    VmwareVms vms() {
        return vms;
    }

    VmwareHosts hosts() {
        return hosts;
    }

    void addVolume(InventoryVolume volume) {
        volumes.add(volume);
    }

    void addDate(String cell) {
        ExportDates.inCell(cell).ifPresent(dates::add);
    }

    /// Guesses the type of a datastore for which the export states none, with a note.
    boolean isNamedVsan(String datastore) {
        boolean vsan = datastore.toLowerCase(Locale.ROOT).contains("vsan");
        if (vsan) {
            noteOn("Datastores count as vSAN because of their names", datastore);
        }
        return vsan;
    }

    private void noteOn(String note, String name) {
        sharedNotes.computeIfAbsent(note, _ -> new LinkedHashSet<>()).add(name);
    }

    private void noteUnlistedHosts(List<InventoryHost> listed, String sheet, ImportNotes notes) {
        Set<String> known =
                listed.stream().map(host -> HyperVExportFormat.key(host.name())).collect(Collectors.toSet());
        List<String> missing = vms.rows().stream()
                .map(row -> row.vm().host())
                .distinct()
                .filter(host -> !host.isEmpty() && !known.contains(HyperVExportFormat.key(host)))
                .toList();
        if (!listed.isEmpty() && !missing.isEmpty()) {
            notes.add("VMs are on hosts that " + sheet + " does not list: " + ImportNotes.quoteAll(missing, 10) + ".");
        }
    }

    Inventory inventory(InventorySource source, ImportNotes notes) {
        var clusters = new RvToolsClusters(
                hosts.places(), vms.rows().stream().map(VmwareVms.VmRow::place).toList(), notes);
        Map<String, InventoryVolume> byName = new HashMap<>();
        volumes.forEach(volume -> byName.putIfAbsent(volume.name(), volume));
        // A host's row lacks its cluster if that column was deleted.
        Map<String, Place> placeOfVms = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (VmwareVms.VmRow row : vms.rows()) {
            placeOfVms.putIfAbsent(row.vm().host(), row.place());
            String datastore = row.vm().disks().volume();
            if (!byName.containsKey(datastore) && isNamedVsan(datastore)) {
                var volume = new InventoryVolume(datastore, "", null, null, InventoryVolume.Kind.POOLED);
                volumes.add(volume);
                byName.put(datastore, volume);
            }
        }
        List<InventoryHost> placed = hosts.inClusters(clusters, placeOfVms);
        noteUnlistedHosts(placed, source == InventorySource.RVTOOLS ? "vHost" : "ESX Hosts", notes);
        vms.sizes().readMissing(vms.rows(), notes);
        List<InventoryVm> completed = vms.complete(clusters, byName);
        sharedNotes.forEach((note, names) -> notes.add(note + ": " + ImportNotes.quoteAll(names, 1) + "."));
        return new Inventory(
                source,
                hosts.networks(placed),
                placed,
                completed,
                List.copyOf(volumes),
                List.of(),
                List.of(),
                dates.stream().min(Comparator.naturalOrder()).orElse(null));
    }
}
