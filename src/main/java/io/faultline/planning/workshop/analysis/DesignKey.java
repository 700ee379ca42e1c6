package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.planning.design.DesignHost;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.ChangeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Identifies a design across releases, whatever its title, its aims and its place in the list. The text is stored in
/// positions and links, so the way in which it is built must not change.
///
/// @param technologies  names of [Technology] constants
/// @param configuration the storage, cluster, hosts, memory and edition; empty in a key of an earlier release
/// @param variant       a hash of the other choices, read only where several designs match the key
/// @param coarse        true for a key read from a title, which does not tell a stretch cluster from one at one site
public record DesignKey(SortedSet<String> technologies, String configuration, String variant, boolean coarse) {

    /// The phrases of which earlier releases built a title. Longer ones come before those that they contain.
    private static final List<Map.Entry<String, Technology>> RELEASED_TITLES = List.of(
            Map.entry("failover cluster", Technology.FAILOVER_CLUSTERING),
            Map.entry("Storage Spaces Direct", Technology.STORAGE_SPACES_DIRECT),
            Map.entry("Storage Live Migration", Technology.STORAGE_LIVE_MIGRATION),
            Map.entry("Live Migration", Technology.LIVE_MIGRATION),
            Map.entry("Hyper-V Replica", Technology.HYPER_V_REPLICA),
            Map.entry("Azure Site Recovery", Technology.AZURE_SITE_RECOVERY),
            Map.entry("Stretched cluster", Technology.FAILOVER_CLUSTERING),
            Map.entry("Campus cluster", Technology.CAMPUS_CLUSTER),
            Map.entry("Storage Replica", Technology.STORAGE_REPLICA),
            Map.entry("Application-level availability", Technology.APPLICATION_AVAILABILITY),
            Map.entry("Backup", Technology.BACKUP));

    public static DesignKey of(DesignResult assessed) {
        InfrastructureDesign design = assessed.design();
        return new DesignKey(names(design.technologies().stream()), configuration(design), variant(assessed), false);
    }

    private static SortedSet<String> names(Stream<Technology> technologies) {
        return technologies.map(Technology::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /// Leaves out assumed sizes, since another release may assume others.
    private static String configuration(InfrastructureDesign design) {
        Topology topology = design.topology();
        String cluster = topology.stretched() ? "stretch" : "cluster";
        return String.join(
                "-",
                topology.storage().name(),
                topology.clustered() ? cluster : "standalone",
                site(design, true),
                site(design, false),
                design.values().isNo(ScenarioField.DATACENTER_EDITION) ? "standard" : "datacenter");
    }

    /// Returns the number of hosts and their total memory in GB, such as `3h768g`.
    private static String site(InfrastructureDesign design, boolean primary) {
        LongSummaryStatistics memory = design.hosts().stream()
                .filter(host -> host.primarySite() == primary)
                .mapToLong(DesignHost::memoryBytes)
                .summaryStatistics();
        if (memory.getCount() == 0) {
            return "none";
        }
        DesignValues values = design.values();
        boolean counted = values.isStated(primary ? ScenarioField.HOSTS : ScenarioField.SECOND_SITE_HOSTS);
        boolean sized = values.isStated(primary ? ScenarioField.HOST_MEMORY : ScenarioField.SECOND_SITE_HOST_MEMORY);
        return (counted ? memory.getCount() + "h" : "h") + (counted && sized ? (memory.getSum() >> 30) + "g" : "");
    }

    private static String variant(DesignResult assessed) {
        InfrastructureDesign design = assessed.design();
        Stream<String> coverage = design.groups().stream()
                .flatMap(group -> group.technologies().entrySet().stream()
                        .map(use -> group.name()
                                + use.getKey().name()
                                + use.getValue().name()));
        Stream<String> changes = ScenarioField.all().stream()
                .filter(field -> design.values().isProposed(field) && !assessed.isSetAfterRanking(field))
                // Stored keys were built before designs changed the site link.
                .filter(field -> !field.equals(ScenarioField.SITE_LINK_INTERVAL)
                        && !field.equals(ScenarioField.SITE_LINK_NOTIFICATION))
                // Nor did Storage Replica state the kind of storage, which the configuration has anyway.
                .filter(field -> !field.equals(ScenarioField.SHARED_STORAGE)
                        || assessed.changes().stream()
                                .noneMatch(change -> change.kind() == ChangeKind.STORAGE_REPLICA
                                        && change.values().has(field)))
                .map(field -> field.key() + "=" + design.get(field));
        return Integer.toHexString(
                Stream.concat(coverage, changes).sorted().toList().hashCode());
    }

    /// Reads the result of [#text()]. Any other text gives a key that matches no design.
    public static DesignKey parse(String text) {
        String[] parts = text.split("\\.", 3);
        return new DesignKey(
                Stream.of(parts[0].split("\\+", -1))
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new)),
                parts.length > 1 ? parts[1] : "",
                parts.length > 2 ? parts[2] : "",
                false);
    }

    /// Reads the title by which a record of an earlier release names its design.
    public static DesignKey ofReleasedTitle(String title) {
        List<Technology> named = new ArrayList<>();
        String rest = title.startsWith("Not yet: ") ? "" : title;
        for (Map.Entry<String, Technology> phrase : RELEASED_TITLES) {
            if (rest.contains(phrase.getKey())) {
                named.add(phrase.getValue());
                rest = rest.replace(phrase.getKey(), "");
            }
        }
        return new DesignKey(names(named.stream()), "", "", true);
    }

    public boolean matches(DesignResult design) {
        Stream<Technology> used = design.design().technologies().stream()
                .map(one -> coarse && one == Technology.STRETCHED_CLUSTER ? Technology.FAILOVER_CLUSTERING : one);
        return names(used).equals(technologies)
                && (configuration.isEmpty() || configuration.equals(configuration(design.design())));
    }

    /// Returns whether a design has the same technologies, storage and kind of cluster, whatever its hosts.
    boolean matchesAtAnySize(DesignResult design) {
        return new DesignKey(technologies, "", "", coarse).matches(design)
                && (configuration.isEmpty() || layout(configuration).equals(layout(configuration(design.design()))));
    }

    private static List<String> layout(String configuration) {
        return Stream.of(configuration.split("-", -1)).limit(2).toList();
    }

    public String text() {
        return String.join("+", technologies) + (configuration.isEmpty() ? "" : "." + configuration + "." + variant);
    }
}
