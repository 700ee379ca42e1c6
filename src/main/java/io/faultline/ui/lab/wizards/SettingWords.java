package io.faultline.ui.lab.wizards;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// What the settings of a cluster do, in words, by their names. One that nobody has described yet has its range and its
/// default to speak for it.
///
/// @param does    one sentence
/// @param choices values that have a meaning of their own; none of a number
record SettingWords(String group, String does, SequencedMap<Integer, String> choices) {
    static final List<String> GROUPS =
            List.of("Heartbeats", "Node resiliency", "Quorum", "Maintenance and load balancing", "Storage", "Other");

    private static final Map<String, SettingWords> KNOWN = Map.ofEntries(
            number("SameSubnetDelay", 0, "Interval between heartbeats to nodes in the same subnet."),
            number(
                    "SameSubnetThreshold",
                    0,
                    "Consecutive missed heartbeats before a node in the same subnet is considered unreachable."),
            number("CrossSubnetDelay", 0, "Interval between heartbeats to nodes in other subnets."),
            number(
                    "CrossSubnetThreshold",
                    0,
                    "Consecutive missed heartbeats before a node in another subnet is considered unreachable."),
            number("CrossSiteDelay", 0, "Interval between heartbeats to nodes in other sites."),
            number(
                    "CrossSiteThreshold",
                    0,
                    "Consecutive missed heartbeats before a node in another site is considered unreachable."),
            number("RouteHistoryLength", 0, "Number of missed heartbeats logged for troubleshooting."),
            chosen("PlumbAllCrossSubnetRoutes", 0, "Which routes to other subnets the cluster tries.", Map.of()),
            chosen(
                    "ResiliencyLevel",
                    1,
                    "When an unreachable node is Isolated instead of being declared Down.",
                    Map.of(1, "1: only for known reasons", 2, "2: always")),
            number(
                    "ResiliencyDefaultPeriod",
                    1,
                    "How long VMs on an Isolated node can stay Unmonitored before they fail over."),
            number("QuarantineThreshold", 1, "Number of failures within an hour before a node is quarantined."),
            number("QuarantineDuration", 1, "How long a quarantined node is prevented from rejoining."),
            chosen(
                    "DynamicQuorum",
                    2,
                    "Whether the cluster adjusts node votes automatically.",
                    Map.of(0, "0: disabled", 1, "1: enabled")),
            number("LowerQuorumPriorityNodeID", 2, "ID of the node that loses its vote in a tie; 0 for none."),
            number(
                    "PreferredSite",
                    2,
                    "Nodes in this site keep their votes in a tie and are preferred for role placement."),
            chosen(
                    "DrainOnShutdown",
                    3,
                    "Whether a node drains its roles before it shuts down.",
                    Map.of(0, "0: do not drain roles", 1, "1: drain roles")),
            number("MaximumParallelMigrations", 3, "Maximum number of simultaneous live migrations per node."),
            chosen(
                    "SetSMBBandwidthLimit",
                    3,
                    "Whether SMB bandwidth for live migration is limited. Requires the FS-SMBBW feature.",
                    Map.of(0, "0: not limited", 1, "1: limited")),
            number(
                    "SMBBandwidthLimitFactor",
                    3,
                    "Share of SMB bandwidth available for live migration, in hundredths of a percent."),
            chosen(
                    "AutoBalancerMode",
                    3,
                    "When the cluster load balances VMs across nodes.",
                    Map.of(0, "0: never", 1, "1: when a node joins", 2, "2: on join and every 30 minutes")),
            chosen(
                    "AutoBalancerLevel",
                    3,
                    "Node load above which VMs are moved to other nodes.",
                    Map.of(1, "1: 80%", 2, "2: 70%", 3, "3: 60%")),
            chosen(
                    "ClusterEnforcedAntiAffinity",
                    3,
                    "What happens to VMs with anti-affinity when no separate node is available.",
                    Map.of(0, "0: they share a node", 1, "1: the second VM stays offline")),
            number("BlockCacheSize", 4, "Memory per node for the CSV read cache; 0 disables the cache."),
            number(
                    "SharedVolumeBlockCacheSizeInMB",
                    4,
                    "Memory per node for the CSV read cache; 0 disables the cache."),
            chosen(
                    "CsvBalancer",
                    4,
                    "Whether CSV ownership is balanced across nodes.",
                    Map.of(0, "0: no", 1, "1: yes")));

    static SettingWords of(String name) {
        return KNOWN.getOrDefault(name, new SettingWords("Other", "", new LinkedHashMap<>()));
    }

    private static Map.Entry<String, SettingWords> number(String name, int group, String does) {
        return chosen(name, group, does, Map.of());
    }

    private static Map.Entry<String, SettingWords> chosen(
            String name, int group, String does, Map<Integer, String> choices) {
        SequencedMap<Integer, String> sorted = new LinkedHashMap<>();
        choices.keySet().stream().sorted().forEach(value -> sorted.put(value, choices.getOrDefault(value, "")));
        return Map.entry(name, new SettingWords(GROUPS.get(group), does, sorted));
    }
}
