package io.faultline.blueprint;

import java.util.List;
import java.util.stream.Stream;

/// The keys of a blueprint, map by map. `schema/blueprint.schema.json` says the same, and a test compares the two.
final class Keys {
    static final List<String> ROOT = List.of(
            "title",
            "rules",
            "windows",
            "seed",
            "startsAt",
            "maximumActiveTransfers",
            "defaults",
            "sites",
            "networks",
            "lines",
            "cluster",
            "clusters",
            "hosts",
            "azure",
            "witnessShares",
            "backgroundEvents",
            "storage",
            "vms",
            "migration");
    static final List<String> DEFAULTS = List.of("host", "vm");
    static final List<String> NETWORK = List.of("name", "subnet", "role", "speed", "rdma");
    static final List<String> LINE = List.of("between", "speed", "latency", "loss", "hours");
    static final List<String> LINE_HOURS = List.of("from", "to", "speed");
    static final List<String> CLUSTER = List.of(
            "name",
            "windows",
            "settings",
            "nodes",
            "witness",
            "preferredSite",
            "affinityRules",
            "groupSets",
            "storageSpacesDirect",
            "replicaBroker");
    static final List<String> AFFINITY_RULE = List.of("name", "type", "groups", "enabled");
    static final List<String> GROUP_SET =
            List.of("name", "groups", "providers", "startupSetting", "startupCount", "startupDelay", "isGlobal");
    static final List<String> WITNESS = List.of("kind", "name", "site");
    static final List<String> HOST_DEFAULTS = List.of(
            "site",
            "memory",
            "cpu",
            "cores",
            "nics",
            "bootTime",
            "windows",
            "adapters",
            "switches",
            "migrationPort",
            "liveMigration",
            "systemVolume",
            "virtualMachinePath",
            "virtualHardDiskPath",
            "features",
            "withoutFeatures",
            "updates",
            "iscsi",
            "disabledAdapters",
            "delegation",
            "credentialGuard",
            "edition",
            "rack",
            "chassis",
            "drives",
            "replicaServer",
            "certificate",
            "domain");
    static final List<String> DRIVES = List.of("count", "media", "bus", "size", "bandwidth");
    static final List<String> SPACES_DIRECT = List.of("name", "cache", "poolVotes", "volumes");
    static final List<String> POOL_VOLUME = List.of("name", "size", "resiliency", "mirrorSize", "fileSystem", "thin");
    static final List<String> HOST = with(HOST_DEFAULTS, "name");
    static final List<String> NODE = with(HOST, "nodeWeight");
    static final List<String> LIVE_MIGRATION =
            List.of("enabled", "authentication", "performanceOption", "maximumLive", "maximumStorage", "networks");
    static final List<String> DELEGATION = List.of("services", "anyProtocol");
    static final List<String> CPU = List.of("generation", "without");
    static final List<String> NIC = List.of("network", "speed", "rdma");
    static final List<String> ADAPTER = List.of("name", "network", "speed", "vlans", "enabled");
    static final List<String> SWITCH = List.of("name", "type", "uplinks", "team", "allowManagementOS");
    static final List<String> STORAGE = List.of(
            "name",
            "cluster",
            "host",
            "shared",
            "share",
            "noPermission",
            "volumes",
            "rawDisks",
            "portal",
            "target",
            "hosts");
    static final List<String> VOLUME = List.of("name", "size", "bandwidth", "coordinator", "fileSystem", "csv");
    static final List<String> VM_DEFAULTS = with(
            RolePolicyReader.KEYS,
            "memory",
            "workingSet",
            "dirtyRate",
            "writes",
            "hotSet",
            "hotShare",
            "boot",
            "volume",
            "disk",
            "priority",
            "possibleOwners",
            "preferredOwners",
            "state",
            "io",
            "diskType",
            "grows",
            "criticalErrorAction",
            "criticalErrorTimeout",
            "changeRate",
            "processorCount",
            "processorCompatibility",
            "version",
            "switch",
            "vlan",
            "protectedNetwork",
            "networkCheckInterval",
            "iso",
            "guestHeartbeat",
            "dynamicMemory",
            "guest",
            "failoverAddress",
            "replication");
    static final List<String> DATA_DISK = List.of("name", "size", "changeRate", "volume");
    static final List<String> GUEST = List.of("system", "integrationServices", "adapter");
    static final List<String> REPLICATION = List.of(
            "to",
            "on",
            "interval",
            "recoveryPoints",
            "appConsistentEvery",
            "state",
            "authentication",
            "port",
            "compression",
            "autoResync",
            "excluded",
            "connected",
            "testSwitch");
    static final List<String> AUTO_RESYNC = List.of("from", "until");
    static final List<String> REPLICA_BROKER = List.of("name", "account");
    static final List<String> REPLICA_SERVER = List.of(
            "authentication",
            "kerberosPort",
            "certificatePort",
            "storage",
            "entries",
            "firewall",
            "monitoringInterval",
            "monitoringStartTime");
    static final List<String> AUTHORIZATION_ENTRY = List.of("primary", "storage", "trustGroup");
    static final List<String> CERTIFICATE = List.of("subject", "flaw");
    static final List<String> DYNAMIC_MEMORY = List.of("minimum", "maximum", "demand");
    static final List<String> VM = with(VM_DEFAULTS, "name", "on", "dataDisks");
    static final List<String> MIGRATION =
            List.of("policy", "passLimit", "blackoutBudget", "setUp", "resume", "singleStream", "compressionRatio");

    private Keys() {}

    private static List<String> with(List<String> first, String... more) {
        return Stream.concat(Stream.of(more), first.stream()).toList();
    }
}
