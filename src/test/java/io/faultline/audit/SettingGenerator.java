package io.faultline.audit;

import io.faultline.audit.Customer.Source;
import java.util.List;
import java.util.Map;

/// Draws the policy, the times, and the values that few customers state.
record SettingGenerator(Dice dice, Customer workload, Map<String, String> values) {
    private static final double RARE = 0.03;
    private static final List<String> ARCHITECTURES = List.of(
            "standalone",
            "replicaPair",
            "sharedStorageCluster",
            "s2dCluster",
            "clusterWithReplica",
            "siteRecovery",
            "applicationReplication",
            "campusCluster",
            "storageReplica",
            "stretchCluster");
    private static final List<String> WITNESSES = List.of("disk", "fileShare", "cloud");
    private static final List<String> PRICES = List.of(
            "host",
            "processor",
            "memoryPerGb",
            "capacityDrive",
            "cacheDrive",
            "networkAdapter",
            "sharedStoragePerTb",
            "wanLink",
            "datacenterCorePack",
            "standardCorePack",
            "witness",
            "secondSite",
            "bootDrive",
            "networkSwitch");

    void draw() {
        drawPolicy();
        drawRecovery();
        drawCluster();
        put(
                0.12,
                "have.buy",
                dice.pick(
                        "nothing",
                        "nothing",
                        "[memory, drives, line]",
                        "[hosts, line, secondSite, windows, datacenterEdition, witness]",
                        "[settings, volume, network, sharedStorage, other, processors, azure]"));
        if (!values.containsKey("target")) {
            put(RARE, "target.architecture", dice.pickFrom(ARCHITECTURES));
            put(RARE, "target.compare", dice.pickFrom(ARCHITECTURES));
        }
        put(RARE, "name", "Customer " + workload.seed());
        put(RARE, "assessmentDate", "2027-01-01");
        put(RARE, "outOfScope", "'retired*'");
        put(RARE, "off", "[{ rule: FC-040, reason: Accepted, expires: 2099-01-01 }]");
        if (dice.chance(RARE)) {
            values.put("prices.currency", "EUR");
            values.put("prices.items", "{ other: 1 }");
            values.put(
                    "prices.lines",
                    "[{ name: Migration, quantity: 2, price: 900, monthly: no },"
                            + " { name: Support, price: 50, monthly: yes }]");
            PRICES.forEach(key -> values.put("prices." + key, String.valueOf(dice.between(1, 9_000))));
        }
    }

    private void drawPolicy() {
        put(0.15, "policy.headroomPercent", dice.pick(0, 10, 20, 30));
        put(0.1, "policy.spareHosts", dice.between(1, 2));
        put(0.1, "policy.vcpusPerCore", dice.pick(2, 3, 6));
        put(RARE, "policy.name", "Standard");
        put(RARE, "policy.allowCloudServices", dice.yes(0.5));
        put(RARE, "policy.oldestWindows", dice.pickFrom(HardwareGenerator.VERSIONS));
        put(RARE, "policy.requireSupportedWindows", dice.yes(0.5));
        put(RARE, "policy.witnessTypes", oneOrList(WITNESSES));
        put(RARE, "policy.resiliencyTypes", oneOrList(HardwareGenerator.RESILIENCY_TYPES));
        put(RARE, "policy.preferredArchitectures", oneOrList(ARCHITECTURES));
    }

    /// Draws the limits on architectures and targets. Give it dice of its own, so that a seed keeps its other values.
    void drawStandards() {
        put(RARE, "policy.forbiddenArchitectures", oneOrList(ARCHITECTURES));
        put(RARE, "policy.minimumS2dNodes", dice.between(3, 4));
        put(RARE, "policy.maximumRoundTrip", dice.pick("1ms", "3ms"));
        for (String need : List.of("plannedHostMaintenance", "unplannedHostFailure", "siteDisaster")) {
            put(RARE, "policy.needs." + need, dice.pick("yes", "no", "{ rpo: 1d, rto: 2d }"));
        }
        if (dice.chance(RARE)) {
            values.putIfAbsent("off", "[{ rule: DPO-001, cluster: Another }]");
        }
    }

    private void drawRecovery() {
        put(0.25, "have.guestBoot", dice.pick("30s", "1m", "3m", "5m"));
        put(0.2, "have.decision", dice.pick("5m", "10m", "1h"));
        put(0.1, "have.failoverTime", dice.pick("30s", "3m"));
        put(0.1, "have.concurrentVmStarts", dice.pick(4, 10, 40));
        put(0.1, "have.replicationFrequency", dice.pick("30s", "5m", "15m"));
        put(0.15, "have.recoveryPoints", dice.pick(4, 12, 24));
        put(0.1, "have.restoreRate", dice.pick("200MB/s", "1GB/s"));
        put(0.1, "have.restoreHosts", dice.yes(0.8));
        put(RARE, "have.restoreTime", "20h");
        put(RARE, "have.backupInterval", dice.pick("4h", "24h"));
        put(RARE, "have.backupLink", "1Gbit/s");
        put(RARE, "have.initialReplicationWindow", "14d");
        put(RARE, "have.replicasSeeded", dice.yes(0.5));
        put(RARE, "have.siteLinkInterval", "30m");
        put(RARE, "have.siteLinkNotification", dice.yes(0.5));
    }

    private void drawCluster() {
        put(0.08, "have.hostMemoryReserve", dice.pick("4GB", "16GB"));
        put(0.08, "have.hostCoreReserve", dice.between(1, 2));
        put(RARE, "have.resiliencyPeriod", dice.pick("0s", "60s"));
        put(RARE, "have.clusterNetworks", dice.between(1, 3));
        put(RARE, "have.sharedVolumes", dice.between(2, 6));
        put(RARE, "have.authentication", dice.pick("credssp", "kerberos"));
        put(RARE, "have.performanceOption", dice.pick("tcpip", "compression", "smb"));
        put(RARE, "have.drainWindow", "4h");
        put(RARE, "have.memoryWrites", "100MB/s");
        List.of(
                        "compatibilityMode",
                        "machinesApart",
                        "guestClusters",
                        "refs",
                        "secondVolume",
                        "rdma",
                        "ownMigrationNetwork",
                        "standbyHost",
                        "balancedVotes")
                .forEach(key -> put(RARE, "have." + key, dice.yes(0.5)));
        if (values.containsKey("have.hosts")) {
            put(RARE, "have.hostSockets", 2);
            put(
                    RARE,
                    "have.newHosts",
                    dice.pick(
                            "Intel Xeon Gold 6430", "{ maker: intel, generation: Emerald Rapids }", "{ maker: amd }"));
        } else {
            put(RARE, "have.spareMemoryForOneHost", dice.yes(0.5));
        }
        if ("yes".equals(values.get("have.witness"))) {
            put(0.3, "have.witnessKind", dice.pickFrom(WITNESSES));
            put(0.1, "have.witnessApart", dice.yes(0.7));
        }
        if (values.containsKey("have.secondSiteHosts") && workload.source() == Source.TOTALS) {
            put(0.08, "have.stretched", dice.yes("yes".equals(values.get("have.oneCluster")) ? 0.7 : 0));
            put(0.08, "have.copiedDisks", dice.yes(0.6));
            put(RARE, "have.secondSiteCapacity", "yes");
        }
    }

    private String oneOrList(List<String> choices) {
        String choice = dice.pickFrom(choices);
        return dice.chance(0.5) ? choice : "[" + choice + "]";
    }

    private void put(double probability, String path, Object value) {
        if (dice.chance(probability)) {
            values.put(path, String.valueOf(value));
        }
    }
}
