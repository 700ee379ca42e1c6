package io.faultline.ui.builder;

import static io.faultline.ui.builder.ItemFields.spaced;

import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.ItemKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The texts that describe the items of an environment.
final class ItemDescriptions {

    private static final int MAX_NAMES = 10;

    private ItemDescriptions() {}

    static String heading(ItemKind kind) {
        return switch (kind) {
            case SITE -> "Sites";
            case HOST -> "Hosts";
            case NETWORK -> "Networks";
            case WAN_LINK -> "WAN links";
            case VOLUME -> "Storage";
            case CLUSTER -> "Clusters";
            case VM -> "Virtual machines";
        };
    }

    /// Returns what applies while there is no item of a kind.
    static String whenEmpty(ItemKind kind) {
        return switch (kind) {
            case SITE, NETWORK -> "";
            case HOST -> "Add at least one host to start the environment.";
            case WAN_LINK -> "Sites without a WAN link are connected like a LAN.";
            case VOLUME -> "A standalone host has a 4 TB local disk by default.";
            case CLUSTER -> "Optional. You can also run Create Cluster after you start.";
            case VM -> "Optional. You can also create VMs after you start.";
        };
    }

    static String summary(EnvironmentItem item) {
        Stream<String> parts = switch (item.kind()) {
            case SITE -> Stream.empty();
            case HOST ->
                Stream.of(
                        item.get("site"),
                        item.get("cluster"),
                        windows(item.get("windows")),
                        item.get("cores") + "-core " + item.get("cpu"),
                        spaced(item.get("memory")),
                        drives(item));
            case NETWORK ->
                Stream.of(
                        item.get("subnet"),
                        spaced(item.get("speed")),
                        flag(item, "rdma", "RDMA"),
                        networkRole(item.get("role")));
            case WAN_LINK ->
                Stream.of(
                        item.get("speed").isEmpty() ? "Adapter speed" : spaced(item.get("speed")),
                        spaced(item.get("latency")),
                        item.get("loss").equals("0") ? "" : item.get("loss") + "% packet loss");
            case VOLUME ->
                Stream.of(spaced(item.get("size")), item.get("fileSystem"), location(item), item.get("resiliency"));
            case CLUSTER ->
                Stream.of(
                        names(item.get("nodes").lines().toList()),
                        witness(item.get("witness")),
                        flag(item, "storageSpacesDirect", "Storage Spaces Direct"));
            case VM ->
                Stream.of(
                        item.get("state") + " on " + item.get("on"),
                        spaced(item.get("memory")),
                        spaced(item.get("disk")) + " disk");
        };
        return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(" · "));
    }

    /// Returns what else is lost when an item is removed, such as "the VMs SQL01, DC01".
    static List<String> alsoRemoved(EnvironmentItem item, EnvironmentDocument before, EnvironmentDocument after) {
        List<String> losses = new ArrayList<>();
        for (ItemKind kind : EnumSet.complementOf(EnumSet.of(item.kind()))) {
            List<String> gone = new ArrayList<>(before.names(kind));
            gone.removeAll(after.names(kind));
            if (!gone.isEmpty()) {
                losses.add("the " + kind.noun() + (gone.size() == 1 ? " " : "s ") + names(gone));
            }
        }
        List<String> unprotected = new ArrayList<>(before.replicatedVms());
        unprotected.retainAll(after.names(ItemKind.VM));
        unprotected.removeAll(after.replicatedVms());
        if (!unprotected.isEmpty()) {
            losses.add("the replication of " + names(unprotected));
        }
        return losses;
    }

    static String windows(String version) {
        return "Windows Server " + version.replace("R2", " R2");
    }

    static String networkRole(String role) {
        return switch (role) {
            case "cluster" -> "Cluster communication";
            case "migration" -> "Live migration";
            default -> "Cluster communication and live migration";
        };
    }

    static String witness(String field) {
        return switch (field) {
            case "witnessShare" -> "File share witness";
            case "witnessAccount" -> "Cloud witness";
            case "witnessDisk" -> "Disk witness";
            default -> "No witness";
        };
    }

    private static String location(EnvironmentItem volume) {
        return switch (volume.get("type")) {
            case "pool" -> "Storage Spaces Direct on " + volume.get("cluster");
            case "cluster" -> "Storage of " + volume.get("cluster") + " on " + volume.get("server");
            case "share" -> "SMB file share on " + volume.get("server");
            case "local" -> "Local disk of " + volume.get("host");
            default -> "SAN disk on " + volume.get("server");
        };
    }

    private static String drives(EnvironmentItem host) {
        return IntStream.iterate(1, group -> host.get("driveCount" + group).matches("[1-9]\\d*"), group -> group + 1)
                .mapToObj(group -> host.get("driveCount" + group) + " × " + spaced(host.get("driveSize" + group)) + " "
                        + host.get("driveType" + group))
                .collect(Collectors.joining(", "));
    }

    private static String flag(EnvironmentItem item, String field, String text) {
        return Boolean.parseBoolean(item.get(field)) ? text : "";
    }

    private static String names(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
