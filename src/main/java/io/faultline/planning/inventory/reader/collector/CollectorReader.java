package io.faultline.planning.inventory.reader.collector;

import io.faultline.advisor.ProcessorName;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryCluster;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Reads the JSON file of the collector script. Failed queries and invalid entries become notes.
public final class CollectorReader {

    /// The script on the class path.
    public static final String SCRIPT = "/io/faultline/inventory/Get-FaultlineInventory.ps1";

    private static final String FORMAT_FAMILY = "faultline/collector/";
    private static final String FORMAT = FORMAT_FAMILY + 1;
    private static final int MOST_NOTES = 100;

    private CollectorReader() {}

    /// Returns whether any version of the collector wrote this file.
    public static boolean recognizes(JsonNode root) {
        JsonNode format = root.path("format");
        return format.isString() && format.asString().startsWith(FORMAT_FAMILY);
    }

    /// Reads a file that the collector wrote.
    ///
    /// @param file its name, for notes and problems
    /// @throws ProblemException if the file has another format, or neither hosts nor VMs
    public static Inventory read(String file, JsonNode root) {
        if (!recognizes(root) || !root.path("format").asString().equals(FORMAT)) {
            throw ProblemException.of(Problem.at(file, 0, "", "The file does not have the format " + FORMAT + ".")
                    .maybe("Run the collector script that this version of Faultline provides."));
        }
        Set<String> notes = new LinkedHashSet<>();
        Consumer<String> note = text -> notes.add(file + ": " + text);
        var collected = new CollectedObject(root, "", note);
        Optional<CollectedObject> cluster = collected.object("cluster");
        if (cluster.filter(one -> one.has("witness") && one.text("witness").isEmpty())
                .isPresent()) {
            note.accept("The witness type is empty, as when the collector ran in PowerShell 7. Roles and volumes may "
                    + "be wrong too. Run the current collector in Windows PowerShell.");
        }
        List<CollectedObject> parts = new ArrayList<>(List.of(collected));
        parts.addAll(collected.objects("writeSamples"));
        // These come first, because they explain the notes on single VMs, which can exceed the limit.
        parts.forEach(part -> CollectedProblems.reportUnread(part, note));
        String name = cluster.map(one -> one.name().isEmpty() ? "Cluster" : one.name())
                .orElse("");
        List<CollectedObject> hosts = collected.named("hosts");
        List<InventoryHost> inventoryHosts =
                hosts.stream().map(host -> host(host, name, note)).toList();
        List<CollectedObject> vms = collected.named("vms");
        var writes = new CollectedWrites(collected, note);
        List<InventoryVm> inventoryVms = new CollectedVms(cluster, name, note).read(vms, writes);
        writes.addNotes();
        if (collected.flag("anonymized").orElse(false)
                && !collected.flag("stableNames").orElse(false)) {
            // Id001 is another VM in every such file.
            inventoryVms = inventoryVms.stream().map(vm -> vm.withId("")).toList();
            note.accept("The names were numbered without a key, so the same name in another file can be another "
                    + "host or VM. To join sites or compare dates, run the collector with -KeyFile.");
        }
        if (hosts.isEmpty() && inventoryVms.isEmpty()) {
            throw ProblemException.of(Problem.at(file, 0, "", "The collector found no hosts and no VMs.")
                    .maybe("See \"failures\" at the end of the file, and run the script again as an administrator."));
        }
        var storage = new CollectedStorage(cluster, hosts, vms, note);
        InventoryCluster settings = new CollectedSettings(hosts, note).read(cluster, name, storage, inventoryVms);
        List<InventoryVolume> volumes = storage.volumes(name);
        Optional<LocalDate> date = collected.time("collected").map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC));
        parts.forEach(part -> CollectedProblems.reportFailures(part, note));
        return new Inventory(
                InventorySource.COLLECTOR,
                List.of(settings),
                inventoryHosts,
                inventoryVms,
                volumes,
                limit(file, notes),
                List.of(),
                date.orElse(null));
    }

    private static List<String> limit(String file, Set<String> notes) {
        List<String> shown = new ArrayList<>(notes.stream().limit(MOST_NOTES).toList());
        if (notes.size() > MOST_NOTES) {
            shown.add(file + ": " + (notes.size() - MOST_NOTES) + " more notes are not shown.");
        }
        return shown;
    }

    private static InventoryHost host(CollectedObject host, String cluster, Consumer<String> note) {
        String state = host.text("state");
        if (!state.isEmpty() && !state.equals("Up")) {
            note.accept("The node " + host.name() + " was " + state + " during the collection. It is simulated as Up.");
        }
        List<CollectedObject> sockets = host.objects("processors");
        return new InventoryHost(
                host.name(),
                cluster,
                host.text("site"),
                host.positive("memoryBytes").orElse(null),
                sockets.isEmpty() ? "" : processor(sockets.getFirst()),
                sockets.isEmpty() ? null : sockets.size(),
                total(sockets, "cores"),
                total(sockets, "logicalProcessors"),
                host.integer("nodeWeight", 0, 1).orElse(1) == 1,
                cpuUsagePercent(host.objects("processorTimes"), note));
    }

    /// Returns the share of time that the logical processors ran between two readings of their counters.
    private static @Nullable Integer cpuUsagePercent(List<CollectedObject> readings, Consumer<String> note) {
        double run = increase(readings, "run");
        double idle = increase(readings, "idle");
        if (run <= 0 || idle < 0) {
            return null;
        }
        note.accept("Processor usage was measured only while the collector ran. The peak may be higher.");
        return (int) Math.ceil(100 * run / (run + idle));
    }

    /// Returns a negative number if a reading is missing or the counter was reset.
    private static long increase(List<CollectedObject> readings, String counter) {
        List<Long> values = readings.stream()
                .flatMap(reading -> reading.number(counter, 0, Long.MAX_VALUE).stream())
                .toList();
        return values.size() == 2 ? values.getLast() - values.getFirst() : -1;
    }

    /// Returns the brand name, or the CPUID signature if only that identifies the generation.
    private static String processor(CollectedObject socket) {
        return Stream.of(socket.name(), socket.text("description"))
                .filter(text -> ProcessorName.parse(text)
                        .filter(name -> !name.processor().generation().isEmpty())
                        .isPresent())
                .findFirst()
                .orElse(socket.name());
    }

    private static @Nullable Integer total(List<CollectedObject> sockets, String key) {
        List<Integer> counts = sockets.stream()
                .flatMap(socket -> socket.integer(key, 1, 4_096).stream())
                .toList();
        return counts.isEmpty() || counts.size() < sockets.size()
                ? null
                : counts.stream().mapToInt(Integer::intValue).sum();
    }
}
