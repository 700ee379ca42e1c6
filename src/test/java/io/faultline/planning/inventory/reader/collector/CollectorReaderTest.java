package io.faultline.planning.inventory.reader.collector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.blueprint.Blueprint;
import io.faultline.planning.design.StorageLayout;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.EnvironmentOptions;
import io.faultline.planning.environment.InventoryClusters;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventoryJson;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.source.Yaml;
import io.faultline.spaces.Resiliency;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("long")
class CollectorReaderTest {

    private static final long GB = 1L << 30;

    private static Inventory read(JsonNode root) {
        return CollectorReader.read("c.json", root);
    }

    private static Environment environment(Inventory inventory) {
        return InventoryClusters.of(inventory).environment(EnvironmentOptions.DEFAULT, TestInventories.NO_ANSWERS);
    }

    /// Returns the blueprint, which the simulator has accepted.
    private static String blueprint(Inventory inventory) {
        String text = TestInventories.blueprint(List.of(environment(inventory)));
        assertThat(Blueprint.read("blueprint.yaml", text).state().hosts())
                .hasSizeGreaterThanOrEqualTo(inventory.hosts().size());
        return text;
    }

    private static String entry(String blueprint, String name) {
        return blueprint
                .lines()
                .filter(line -> line.contains("- { name: '" + name + "'"))
                .findFirst()
                .orElseThrow();
    }

    private static InventoryVm vm(Inventory inventory, String name) {
        return inventory.vms().stream()
                .filter(vm -> vm.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Holdings have(Inventory inventory) {
        return inventory.clusters().getFirst().have();
    }

    private static Holdings holdings(String text) {
        return Yaml.read("expected", text, Holdings::read);
    }

    private static ObjectNode at(JsonNode root, String pointer) {
        return (ObjectNode) root.at(pointer);
    }

    @Test
    void aStorageSpacesDirectClusterKeepsItsPoolWitnessAndPriorities() {
        Inventory inventory = read(CollectorFiles.recorded("s2d-cluster"));
        assertThat(have(inventory)).isEqualTo(holdings("""
                { windows: 2022, datacenterEdition: yes, domain: yes, machinesApart: yes, sharedStorage: no,
                  sharedVolumes: 2, refs: yes, localDrives: yes, capacityDrives: 6, capacityDriveSize: 7452GB,
                  decimalDriveSizes: no,
                  capacityMedia: hdd, cacheDrives: 2, cacheDriveSize: 1490GB, oneCluster: yes, witness: yes,
                  witnessKind: cloud, clusterNetworks: 3, resiliencyPeriod: 120s, storageNetwork: 25Gbit/s,
                  authentication: kerberos, performanceOption: smb, rdma: yes, ownMigrationNetwork: no }"""));
        assertThat(inventory.hosts().getFirst())
                .isEqualTo(new InventoryHost(
                        "LYN-N1",
                        "LYN-HCI",
                        "Lyon",
                        549_621_596_160L,
                        "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz",
                        2,
                        32,
                        64,
                        true,
                        35));
        assertThat(vm(inventory, "LEDGER").disks())
                .isEqualTo(new InventoryVm.Disks(
                        600 * GB, 80 * GB, 500 * GB, "Fast", Map.of("Fast", 100 * GB, "FastArchive", 500 * GB)));
        assertThat(vm(inventory, "ADDS-1").disks().usedBytes())
                .as("with its checkpoint")
                .isEqualTo(45 * GB);
        assertThat(vm(inventory, "RETIRED").status()).isEqualTo(InventoryVm.Status.POWERED_OFF);
        assertThat(vm(inventory, "RETIRED").memoryBytes()).as("startup memory").isEqualTo(8 * GB);
        assertThat(vm(inventory, "LEDGER").operatingSystem()).isEqualTo("Windows Server 2022 Standard");
        assertThat(vm(inventory, "LEDGER").writeBytesPerSecond()).isNull();
        assertThat(inventory.notes()).contains("c.json: The affinity rule Ledger together (SameNode) is not imported.");

        assertThat(environment(inventory).current().storage().kind()).isEqualTo(StorageLayout.Kind.POOL);
        String blueprint = blueprint(inventory);
        assertThat(blueprint)
                .contains("witness: { kind: cloud", "SameSubnetThreshold: 20", "ResiliencyDefaultPeriod: 120")
                .contains("{ name: 'Fast', size: 4TB, resiliency: three-way mirror }")
                .contains("{ name: 'FastArchive', size: 8TB, resiliency: mirror-accelerated parity }");
        assertThat(entry(blueprint, "LYN-N4")).contains("{ count: 2, size: 1490GB }", "count: 6, media: HDD");
        assertThat(entry(blueprint, "LEDGER")).contains("priority: 3000", "possibleOwners: ['LYN-N1', 'LYN-N2']");
        assertThat(entry(blueprint, "ADDS-2")).contains("antiAffinityClassNames: ['Directory apart']");
        assertThat(entry(blueprint, "Büro 東京")).contains("priority: 1000", "volume: 'FastArchive'");
    }

    @Test
    void aSanClusterKeepsItsSitesReplicasAndWhatFailed() {
        Inventory inventory = read(CollectorFiles.recorded("san-cluster"));
        assertThat(have(inventory)).isEqualTo(holdings("""
                { windows: 2019, datacenterEdition: no, machinesApart: yes, sharedStorage: yes, sharedVolumes: 1,
                  refs: no, oneCluster: yes, witness: yes, witnessKind: fileShare, clusterNetworks: 2,
                  resiliencyPeriod: 240s, storageNetwork: 10Gbit/s, authentication: credssp,
                  performanceOption: compression, rdma: no, ownMigrationNetwork: yes }"""));
        assertThat(inventory.hosts().getFirst())
                .isEqualTo(new InventoryHost("GOA-C", "TRN-CLU", "Genoa", null, "", null, null, null, true));
        assertThat(vm(inventory, "BRANCH").status()).isEqualTo(InventoryVm.Status.REPLICA);
        assertThat(vm(inventory, "WAREHOUSE").memoryBytes()).isNull();
        assertThat(vm(inventory, "PAYROLL 2").disks()).isEqualTo(new InventoryVm.Disks(null, null, null, "Finance"));
        assertThat(vm(inventory, "INTRANET").disks().provisionedBytes()).isNull();
        assertThat(vm(inventory, "INTRANET").settings().processorCompatibility())
                .isNull();
        assertThat(String.join("\n", inventory.notes()))
                .contains("The node GOA-C was Down", "Get-VM failed for GOA-D: FABRIKAM\\mrossi")
                .contains("Get-VHD failed for PAYROLL 2", "role WAREHOUSE", "INTRANET has a pass-through disk");

        String blueprint = blueprint(inventory);
        assertThat(blueprint).contains("witness: { kind: fileShare", "preferredSite: 'Turin'", "replicaBroker:");
        assertThat(entry(blueprint, "TRN-A")).as("below a chassis and a rack").contains("site: 'Turin'");
        assertThat(entry(blueprint, "GOA-D")).contains("site: 'Genoa'", "nodeWeight: 0");
        assertThat(entry(blueprint, "PAYROLL"))
                .contains("priority: 3000", "changeRate: 2MB/s", "replication: { to: 'vault', interval: 30s }")
                .contains("['Salaries']", "processorCompatibility");
        assertThat(entry(blueprint, "PAYROLL 2")).contains("interval: 300s");
        assertThat(entry(blueprint, "WAREHOUSE")).contains("on: 'GOA-D'", "priority: 1000");
        assertThat(entry(blueprint, "SCRATCH"))
                .contains("volume: 'TRN-A local'")
                .doesNotContain("priority");
        assertThat(InventoryJson.read(InventoryJson.write(inventory), text -> text))
                .isEqualTo(inventory);
    }

    @Test
    void anAnonymizedFileHasNoNamesAndDescribesTheSameCluster() {
        ObjectNode anonymized = CollectorFiles.recorded("san-cluster-anonymized");
        ObjectNode plain = CollectorFiles.recorded("san-cluster");
        List<String> names = List.of(
                "TRN",
                "GOA",
                "Turin",
                "Genoa",
                "Finance",
                "PAYROLL",
                "INTRANET",
                "SCRATCH",
                "BRANCH",
                "WAREHOUSE",
                "Salaries",
                "vault",
                "fabrikam",
                "mrossi",
                "Neill",
                "secret",
                "filer9",
                "Webshare",
                "Unlisted",
                "Private",
                "HV-77",
                "10.20",
                "fd00",
                "6f1c2a90",
                "0aa1bb2c");
        for (String name : names) {
            assertThat(plain.toString()).containsIgnoringCase(name);
            assertThat(anonymized.toString()).doesNotContainIgnoringCase(name);
        }
        Inventory inventory = read(anonymized);
        assertThat(have(inventory)).isEqualTo(have(read(plain)));
        assertThat(inventory.notes()).anyMatch(note -> note.endsWith("VM002 on Host004 is using it."));
        String blueprint = blueprint(inventory);
        assertThat(blueprint).contains("preferredSite: 'Site001'").hasLineCount((int)
                blueprint(read(plain)).lines().count());
        assertThat(entry(blueprint, "VM001"))
                .contains("on: 'Host003'", "volume: 'Volume001'", "priority: 3000", "['Class001']", "to: 'Host005'");
    }

    @Test
    void aStandaloneHostWithOneVmHasNoCluster() {
        Inventory inventory = read(CollectorFiles.recorded("standalone-host"));
        assertThat(inventory.notes()).singleElement().asString().contains("Processor usage was measured only");
        assertThat(have(inventory)).isEqualTo(holdings("""
                { windows: 2025, datacenterEdition: no, domain: no, sharedStorage: no, storageNetwork: 1Gbit/s,
                  authentication: credssp, performanceOption: compression, rdma: no }"""));
        assertThat(inventory.hosts().getFirst().processor()).isEqualTo("AMD64 Family 25 Model 1 Stepping 1");
        String blueprint = blueprint(inventory);
        assertThat(blueprint).doesNotContain("clusters:", "witness:");
        assertThat(entry(blueprint, "TILL")).contains("on: 'SHOP'", "memory: 8GB", "disk: 100GB");
    }

    @Test
    void anUnreachableHostHasUnknownValues() {
        Inventory inventory = read(CollectorFiles.recorded("unreachable-host"));
        assertThat(inventory.hosts().getFirst()).isEqualTo(InventoryHost.named("GONE", ""));
        assertThat(inventory.notes())
                .hasSize(10)
                .filteredOn(note -> note.contains(" failed for GONE: "))
                .hasSize(9);
        assertThat(environment(inventory).questions()).contains(ScenarioField.HOST_MEMORY);
    }

    @Test
    void aClusterWithoutWitnessDiffersFromOneWhoseQueryFailed() {
        ObjectNode root = CollectorFiles.recorded("san-cluster");
        at(root, "/cluster").put("witness", "Physical Disk");
        assertThat(blueprint(read(root))).contains("witness: { kind: disk");
        at(root, "/cluster").put("witness", "None");
        assertThat(have(read(root)).witness()).isEqualTo(Told.NO);
        at(root, "/cluster").remove("witness");
        assertThat(have(read(root)).witness()).isEqualTo(Told.UNKNOWN);
    }

    @Test
    void invalidEntriesBecomeNotesAndTheRestIsKept() {
        ObjectNode root = CollectorFiles.recorded("s2d-cluster");
        at(root, "/vms/0")
                .put("processors", "four")
                .put("memoryAssignedBytes", -1)
                .put("memoryStartupBytes", 0);
        at(root, "/vms/1").remove("name");
        at(root, "/cluster/roles/0").put("priority", 1500);
        at(root, "/cluster/settings").put("ResiliencyDefaultPeriod", 999_999);
        at(root, "/hosts/0").put("build", 25_398).withArray("drives").remove(7);
        root.withArray("vms").add(7).add(root.at("/vms/2"));
        Inventory inventory = read(root);
        assertThat(String.join("\n", inventory.notes()))
                .contains("vms[0].processors is not a whole number", "vms[0].memoryAssignedBytes is not")
                .contains("vms[1] has no name", "vms[5] is not an object", "cluster.roles[0].priority is not 0, 1000")
                .contains("ResiliencyDefaultPeriod: the collected value is out of range")
                .contains("builds [20348, 25398]", "not report the same pool drives");
        assertThat(inventory.vms()).extracting(InventoryVm::name).hasSize(5).doesNotHaveDuplicates();
        assertThat(vm(inventory, "LEDGER").memoryBytes()).isNull();
        assertThat(entry(blueprint(inventory), "LYN-N2")).contains("count: 5, media: HDD");
    }

    @Test
    void aClusteredVmWithoutItsRoleIsReported() {
        ObjectNode root = CollectorFiles.recorded("s2d-cluster");
        at(root, "/cluster").remove("roles");
        assertThat(read(root).notes()).anyMatch(note -> note.contains("The role of LEDGER was not collected"));
        root.putNull("cluster");
        assertThat(read(root).notes()).anyMatch(note -> note.contains("Run the collector with -Cluster"));
    }

    @Test
    void anyValueMayBeMissing() {
        for (String name : List.of("s2d-cluster", "san-cluster")) {
            ObjectNode root = CollectorFiles.recorded(name);
            for (String pointer : List.of("/cluster", "/cluster/volumes/0", "/cluster/roles/0", "/hosts/1", "/vms/0")) {
                for (String key : at(root, pointer).propertyNames()) {
                    ObjectNode damaged = root.deepCopy();
                    at(damaged, pointer).remove(key);
                    assertThat(blueprint(read(damaged)))
                            .as("%s/%s", pointer, key)
                            .contains("clusters:");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Mirror 2 1, TWO_WAY_MIRROR",
        "Parity 1 2, DUAL_PARITY",
        "Mirror 4 3, NESTED_TWO_WAY_MIRROR",
        "Mirror 4 3;Parity 2 1, NESTED_MIRROR_ACCELERATED_PARITY",
        "Simple 1 0,"
    })
    void theLayoutsOfAVolumeDetermineItsResiliency(String layouts, @Nullable Resiliency expected) {
        ObjectNode root = CollectorFiles.recorded("s2d-cluster");
        root.withArray("hosts").remove(3);
        root.withArray("hosts").remove(2);
        var list = at(root, "/cluster/volumes/0").putArray("layouts");
        for (String layout : layouts.split(";", -1)) {
            String[] parts = layout.split(" ", -1);
            list.addObject()
                    .put("resiliency", parts[0])
                    .put("copies", Integer.parseInt(parts[1]))
                    .put("redundancy", Integer.parseInt(parts[2]));
        }
        assertThat(read(root).volumes().getFirst().resiliency()).isEqualTo(expected);
    }

    @Test
    void otherFilesAndFormatsAreRefused() {
        ObjectNode root = JsonMapper.shared().createObjectNode();
        assertThat(CollectorReader.recognizes(root)).isFalse();
        assertThat(CollectorReader.recognizes(root.arrayNode())).isFalse();
        assertThat(CollectorReader.recognizes(root.put("format", "faultline/collector/2")))
                .isTrue();
        assertThatThrownBy(() -> read(root)).hasMessageContaining("format faultline/collector/1");
        assertThatThrownBy(() -> read(root.put("format", "faultline/collector/1")))
                .hasMessageContaining("no hosts and no VMs");
    }
}
