package io.faultline.blueprint.edit;

import io.faultline.blueprint.BlueprintTree;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The places where a blueprint refers to an item by its name.
final class NameReferences {

    private NameReferences() {}

    /// Points all references to the new name of an item.
    static void rename(BlueprintTree root, ItemKind kind, String from, String to) {
        matching(references(root, kind), from).forEach(reference -> reference.setScalar(to));
        if (kind == ItemKind.HOST) {
            // As in cifs/HV01 and HV01.contoso.com.
            Stream<BlueprintTree> qualified = Stream.concat(
                    ofHosts(
                            root,
                            "delegation.services",
                            "replicaServer.entries",
                            "replicaServer.entries.primary",
                            "certificate.subject"),
                    ofVms(root, "replication", "replication.to"));
            replace(qualified, "(?<=^|[/=])" + Pattern.quote(from) + "(?=\\.|$)", to);
            if (ItemKind.VOLUME.find(root, from + " disk").isEmpty()) {
                rename(root, ItemKind.VOLUME, from + " disk", to + " disk");
            }
            matching(select(root, "storage.name"), "Disks of " + from)
                    .forEach(name -> name.setScalar("Disks of " + to));
        } else if (kind == ItemKind.VOLUME) {
            replace(
                    Stream.concat(ofHosts(root, "virtualMachinePath", "virtualHardDiskPath"), ofVms(root, "iso")),
                    "(?<=ClusterStorage\\\\)" + Pattern.quote(from) + "(?=\\\\|$)",
                    to);
        }
    }

    /// Removes an item and all references to it.
    static void remove(BlueprintTree root, ItemKind kind, BlueprintTree node) {
        root.removeNodes(matching(references(root, kind), kind.nameOf(node)));
        root.removeNodes(List.of(node));
    }

    /// Turns off the replication to a host or Replica Broker.
    static void removeReplicationTo(BlueprintTree root, String server) {
        root.removeNodes(ofVms(root, "replication")
                .filter(replication -> {
                    String target = replication.has("to") ? replication.text("to") : replication.scalar();
                    return (target + ".").regionMatches(true, 0, server + ".", 0, server.length() + 1);
                })
                .toList());
    }

    /// Removes the references that are valid only while a host is a node of its cluster.
    static void removeOwnership(BlueprintTree root, String host) {
        root.removeNodes(matching(owners(root), host));
    }

    /// Returns the nodes whose key holds a name, alone or in a list.
    static List<BlueprintTree> having(Stream<BlueprintTree> nodes, String key, String name) {
        return nodes.filter(node -> !matching(select(node, key), name).isEmpty())
                .toList();
    }

    /// Returns the hosts and their defaults.
    static Stream<BlueprintTree> hostSettings(BlueprintTree root) {
        return select(root, "clusters.nodes", "hosts", "defaults.host");
    }

    static Stream<BlueprintTree> ofHosts(BlueprintTree root, String... paths) {
        return hostSettings(root).flatMap(host -> select(host, paths));
    }

    static Stream<BlueprintTree> diskWitnesses(BlueprintTree root) {
        return having(select(root, "clusters.witness"), "kind", "disk").stream();
    }

    private static Stream<BlueprintTree> references(BlueprintTree root, ItemKind kind) {
        return switch (kind) {
            case SITE ->
                Stream.concat(
                        ofHosts(root, "site"),
                        select(root, "lines.between", "clusters.preferredSite", "clusters.witness.site"));
            case HOST -> Stream.concat(owners(root), select(root, "vms.on", "storage.host", "storage.noPermission"));
            case NETWORK ->
                ofHosts(
                        root,
                        "nics",
                        "nics.network",
                        "disabledAdapters",
                        "liveMigration.networks",
                        "adapters.network",
                        "switches.uplinks");
            case WAN_LINK -> Stream.empty();
            case VOLUME ->
                Stream.of(
                                ofVms(root, "volume", "dataDisks.volume"),
                                ofHosts(root, "replicaServer.storage", "replicaServer.entries.storage"),
                                diskWitnesses(root).map(witness -> witness.at("name")))
                        .flatMap(Function.identity());
            case CLUSTER -> select(root, "storage.cluster");
            case VM -> select(root, "clusters.affinityRules.groups", "clusters.groupSets.groups");
        };
    }

    private static Stream<BlueprintTree> owners(BlueprintTree root) {
        return Stream.concat(
                select(root, "storage.volumes.coordinator"),
                ofVms(root, "possibleOwners", "preferredOwners", "replication.on"));
    }

    private static Stream<BlueprintTree> ofVms(BlueprintTree root, String... paths) {
        return select(root, "vms", "defaults.vm").flatMap(vm -> select(vm, paths));
    }

    private static Stream<BlueprintTree> select(BlueprintTree node, String... paths) {
        return Stream.of(paths).flatMap(path -> node.select(path).stream());
    }

    private static List<BlueprintTree> matching(Stream<BlueprintTree> scalars, String name) {
        return scalars.filter(scalar -> scalar.scalar().equalsIgnoreCase(name)).toList();
    }

    private static void replace(Stream<BlueprintTree> scalars, String regex, String replacement) {
        Pattern pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        scalars.forEach(node ->
                node.setScalar(pattern.matcher(node.scalar()).replaceAll(Matcher.quoteReplacement(replacement))));
    }
}
