package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The kinds of items in an environment, each with the number that the editor allows.
public enum ItemKind {
    SITE("site", 8, "sites"),
    HOST("host", 64, "clusters.nodes hosts"),
    NETWORK("network", 8, "networks"),
    WAN_LINK("WAN link", 36, "lines"),
    VOLUME("volume", 128, "storage.volumes clusters.storageSpacesDirect.volumes"),
    CLUSTER("cluster", 8, "clusters"),
    VM("VM", 200, "vms");

    private final String noun;
    private final int limit;
    private final String paths;

    ItemKind(String noun, int limit, String paths) {
        this.noun = noun;
        this.limit = limit;
        this.paths = paths;
    }

    /// Returns the singular, as it is written inside a sentence.
    public String noun() {
        return noun;
    }

    public int limit() {
        return limit;
    }

    List<BlueprintTree> nodes(BlueprintTree root) {
        return Stream.of(paths.split(" ", -1))
                .flatMap(path -> root.select(path).stream())
                .toList();
    }

    String nameOf(BlueprintTree node) {
        if (this == WAN_LINK) {
            return node.select("between").stream().map(BlueprintTree::scalar).collect(Collectors.joining(" to "));
        }
        return node.has("name") ? node.text("name") : node.scalar();
    }

    List<String> names(BlueprintTree root) {
        return nodes(root).stream().map(this::nameOf).toList();
    }

    Optional<BlueprintTree> find(BlueprintTree root, String name) {
        return nodes(root).stream()
                .filter(node -> nameOf(node).equalsIgnoreCase(name))
                .findFirst();
    }

    /// Returns the first unused name of a format such as `HV%02d`.
    String freeName(BlueprintTree root, String format) {
        List<String> taken = names(root);
        return IntStream.rangeClosed(1, taken.size() + 1)
                .mapToObj(number -> String.format(Locale.ROOT, format, number))
                .filter(name -> taken.stream().noneMatch(name::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
    }

    ItemEditor editor() {
        return switch (this) {
            case SITE -> new SiteEditor();
            case HOST -> new HostEditor();
            case NETWORK -> new NetworkEditor();
            case WAN_LINK -> new WanLinkEditor();
            case VOLUME -> new VolumeEditor();
            case CLUSTER -> new ClusterEditor();
            case VM -> new VmEditor();
        };
    }
}
