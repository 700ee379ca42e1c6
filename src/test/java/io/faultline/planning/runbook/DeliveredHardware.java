package io.faultline.planning.runbook;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Holdings;
import io.faultline.blueprint.BlueprintTree;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.bill.PurchaseKind;
import io.faultline.source.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The hardware that a customer has once the bill is delivered. It knows nothing of the design.
@NullMarked
record DeliveredHardware(Holdings owned, List<BillLine> bill) {
    private static final long VENDOR_TERABYTE = 1_000_000_000_000L;

    int ownedHosts() {
        return owned.get(HOSTS).orElse(0);
    }

    /// Returns the blueprint entries of the hosts of a site, the owned ones first.
    List<BlueprintTree> hosts(boolean primary) {
        List<BlueprintTree> hosts = new ArrayList<>();
        var processors = owned.processors().or(List.of());
        for (int index = 0; primary && index < ownedHosts(); index++) {
            long memory =
                    owned.get(HOST_MEMORY).orElseThrow() + (quantity(PurchaseKind.MEMORY, true) << 30) / ownedHosts();
            hosts.add(new BlueprintTree()
                    .put("memory", Quantity.print(memory))
                    .put("cores", owned.get(HOST_CORES).orElseThrow())
                    .put(
                            "cpu",
                            processors.isEmpty()
                                    ? ""
                                    : processors.get(index % processors.size()).generation()));
        }
        int kept = hosts.size();
        long datacenter = quantity(PurchaseKind.DATACENTER_LICENSE, primary);
        long licensedCores = 2 * (datacenter + quantity(PurchaseKind.STANDARD_LICENSE, primary));
        for (BillLine line : lines(PurchaseKind.HOST, primary)) {
            long cores = figure(line, "socket") * figure(line, "core");
            for (int unit = 0; unit < line.quantity(); unit++) {
                hosts.add(new BlueprintTree()
                        .put("memory", Quantity.print(line.sizes().bytes()))
                        .put("cores", cores)
                        .put(
                                "cpu",
                                processors.stream()
                                        .map(processor -> processor.generation())
                                        .filter(line.specification()::contains)
                                        .findFirst()
                                        .orElse(""))
                        .put("edition", datacenter > 0 ? "Datacenter" : "Standard"));
                licensedCores -= Math.max(16, cores);
            }
        }
        assertThat(licensedCores).as("spare core licenses").isNotNegative();
        assertThat(quantity(PurchaseKind.BOOT_DRIVE, primary))
                .as("boot drives")
                .isGreaterThanOrEqualTo(2L * (hosts.size() - kept));
        for (int index = 0; index < hosts.size(); index++) {
            hosts.get(index)
                    .put("name", (primary ? "HV0" : "DR0") + (index + 1))
                    .put("site", primary ? "Site1" : "Site2");
        }
        if (primary) {
            fitDrives(hosts);
        }
        return hosts;
    }

    /// Drives of another size replace the owned ones.
    private void fitDrives(List<BlueprintTree> hosts) {
        long ownedSize = owned.get(CAPACITY_DRIVE_SIZE).orElse(0L);
        long size = lines(PurchaseKind.CAPACITY_DRIVE, true).stream()
                .mapToLong(line -> line.sizes().bytes())
                .findFirst()
                .orElse(ownedSize);
        long drives = quantity(PurchaseKind.CAPACITY_DRIVE, true)
                + (size == ownedSize
                        ? (long) ownedHosts() * owned.get(CAPACITY_DRIVES).orElse(0)
                        : 0);
        if (drives > 0) {
            hosts.forEach(host -> host.at("drives")
                    .append()
                    .put("count", drives / hosts.size())
                    .put("media", "SSD")
                    .put("size", Quantity.print(size)));
        }
    }

    long networkBitsPerSecond() {
        return owned.get(STORAGE_NETWORK)
                .orElseGet(() -> lines(PurchaseKind.HOST, true).stream()
                        .mapToLong(line -> figure(line, "Gbit/s") * 1_000_000_000L)
                        .sum());
    }

    long localBytes(String host) {
        return bill.stream()
                .filter(line -> line.kind() == PurchaseKind.STORAGE
                        && line.specification().contains(host))
                .mapToLong(line -> line.quantity()
                        * VENDOR_TERABYTE
                        / Pattern.compile("(HV|DR)\\d+")
                                .matcher(line.specification())
                                .results()
                                .count())
                .sum();
    }

    long sharedBytes() {
        return quantity(PurchaseKind.SHARED_STORAGE, true) * VENDOR_TERABYTE;
    }

    BillLine require(PurchaseKind kind, boolean primary) {
        assertThat(lines(kind, primary)).as(kind.title()).isNotEmpty();
        return lines(kind, primary).getFirst();
    }

    private long quantity(PurchaseKind kind, boolean primary) {
        return lines(kind, primary).stream().mapToLong(BillLine::quantity).sum();
    }

    private List<BillLine> lines(PurchaseKind kind, boolean primary) {
        return bill.stream()
                .filter(line -> line.kind() == kind && line.primarySite() == primary)
                .toList();
    }

    private static long figure(BillLine line, String unit) {
        return Long.parseLong(Pattern.compile("(\\d+) " + unit)
                .matcher(line.specification())
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }
}
