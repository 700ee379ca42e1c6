package io.faultline.planning.result.hardware;

import static io.faultline.advisor.ScenarioField.CACHE_DRIVES;
import static io.faultline.advisor.ScenarioField.CACHE_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.CAPACITY_MEDIA;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.HOST_SOCKETS;
import static io.faultline.advisor.ScenarioField.RDMA;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_CORES;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Describes hardware as an order states it.
public final class HardwareText {

    private HardwareText() {}

    /// Returns `4 hosts with 2 × 16 cores and 768 GB of memory`, leaving out what is not known.
    public static String hosts(long count, Holdings model) {
        List<String> parts = new ArrayList<>();
        model.get(HOST_CORES)
                .ifPresent(cores -> parts.add(model.get(HOST_SOCKETS)
                        .filter(sockets -> cores % sockets == 0)
                        .map(sockets -> sockets + " × " + cores / sockets + " cores")
                        .orElse(Plural.of(cores, "core"))));
        model.get(HOST_MEMORY).ifPresent(bytes -> parts.add(Phrases.size(bytes) + " of memory"));
        return Plural.of(count, "host") + (parts.isEmpty() ? "" : " with " + Phrases.list(parts));
    }

    public static Holdings secondSiteModel(Holdings hardware) {
        return hardware.with(HOST_CORES, hardware.answer(SECOND_SITE_HOST_CORES))
                .with(HOST_MEMORY, hardware.answer(SECOND_SITE_HOST_MEMORY));
    }

    /// Returns `8 × 7.68 TB SSD drives`, followed by the cache drives.
    public static String drives(Holdings values) {
        String media = values.display(CAPACITY_MEDIA).orElse("capacity");
        return amount(values, CAPACITY_DRIVES, CAPACITY_DRIVE_SIZE) + media + " drives"
                + (values.get(CACHE_DRIVES).filter(count -> count > 0).isEmpty()
                        ? ""
                        : " and " + amount(values, CACHE_DRIVES, CACHE_DRIVE_SIZE) + "cache drives");
    }

    public static String network(Holdings values) {
        return values.get(STORAGE_NETWORK).map(LinkSizing::format).orElse("Not specified")
                + (values.told(RDMA) == Told.YES ? " with RDMA" : "");
    }

    private static String amount(Holdings values, ScenarioField<Integer> count, ScenarioField<Long> size) {
        return Stream.concat(values.display(count).stream(), values.display(size).stream())
                .collect(Collectors.joining(" × ", "", " "))
                .stripLeading();
    }
}
