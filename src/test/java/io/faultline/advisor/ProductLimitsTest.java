package io.faultline.advisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.advisor.drools.Conclusion;
import io.faultline.advisor.drools.Fact;
import io.faultline.advisor.drools.FactText;
import io.faultline.advisor.drools.RuleBase;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.advisor.library.RuleSuite;
import io.faultline.source.ProblemException;
import io.faultline.source.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A folder's `limits.yaml` is validated, and changes both the conditions and the sentences of the shipped rules.
class ProductLimitsTest {

    private static final String HEADER = "format: faultline/limits/1\nlimits:\n";

    @TempDir
    private Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clusterNodes              | 32       | unplannedHostFailure: yes  | hosts: 33                       | supports at most 32 nodes
            clusterNodes              | 32       | unplannedHostFailure: yes  | hosts: 33                       | the limit of 32 nodes per cluster
            s2dMaximumNodes           | 8        | noExternalSan: yes         | hosts: 9                        | supports at most 8 servers
            s2dMinimumNodes           | 3        | noExternalSan: yes         | hosts: 2                        | missing: At least 3 servers
            s2dMinimumNetwork         | 25Gbit/s | noExternalSan: yes         | storageNetwork: 10Gbit/s        | missing: A storage network of 25 Gbit/s
            s2dMinimumNetwork         | 25Gbit/s | unplannedHostFailure: yes  | storageNetwork: 10Gbit/s, sharedStorage: no | missing: Shared storage for all nodes
            s2dMinimumVersion         | 2019     | noExternalSan: yes         | windows: 2016                   | requires Windows Server 2019
            hostMemoryReserve         | 64GB     | unplannedHostFailure: yes  | hosts: 2, hostMemory: 128GB, vmMemory: 100GB | missing:
            replicaShortestFrequency  | 10s      | siteDisaster: yes          | hosts: 2                        | data loss is 18 s or more
            failoverDecision          | 40m      | siteDisaster: { rto: 2h }  | hosts: 2                        | (RTO): 40 min 45 s or more
            guestBoot                 | 3m       | siteDisaster: { rto: 2h }  | hosts: 2                        | (RTO): 18 min or more
            replicaRecoveryPoints     | 12       | siteDisaster: yes          | recoveryPoints: 13              | keeps at most 12 hourly
            replicaRecoveryPoints2012 | 12       | siteDisaster: yes          | recoveryPoints: 13, windows: 2012 | keeps at most 12 hourly
            linkHeadroomPercent       | 100      | siteDisaster: yes          | writes: 10MB/s                  | plus 100% headroom: 170 Mbit/s
            linkHeadroomPercent       | 100      | siteDisaster: yes          | hosts: 2                        | data loss is 45 s or more
            azureStandardChurn        | 512KB/s  | siteDisaster: yes          | azure: yes, writes: 1MB/s       | per VM is 0.5 MB/s
            azurePremiumChurn         | 50MB/s   | siteDisaster: yes          | azure: yes, writes: 3MB/s       | up to 50 MB/s
            synchronousRoundTrip      | 2ms      | siteDisaster: { rpo: 0s }  | roundTrip: 3ms                  | requires less than 2 ms
            synchronousRoundTrip      | 2ms      | siteDisaster: { rpo: 0s }  | roundTrip: 3ms                  | this option loses up to 1 s
            campusRoundTrip           | 0.5ms    | siteDisaster: yes          | roundTrip: 1ms                  | supports at most 0.5 ms
            """)
    void aChangedLimitChangesTheAdvice(String key, String value, String needs, String have, String expected) {
        Scenario scenario = scenario(needs, have);
        RuleBase shipped = Advisor.shipped().compiled();
        RuleBase changed = shipped.withLimits(ProductLimits.shipped().overriddenBy("limits.yaml", file(key, value)));

        assertThat(sentences(shipped, scenario)).noneMatch(text -> text.contains(expected));
        assertThat(sentences(changed, scenario)).anyMatch(text -> text.contains(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usualBackupRpo       | 13h     | DAR-004 | ArchitectureOption: { newBackupRpoSeconds: 12h }
            untestedRestoreRto   | 25h     | DAR-004 | ArchitectureOption: { untestedRestoreRtoSeconds: 24h }
            untestedRestoreRate  | 100MB/s | DAR-004 | ArchitectureOption: { untestedRestoreBytesPerSecond: 200MB/s }
            manualRecoveryVms    | 11      | DAR-004 | ArchitectureOption: { waitingVms: 12 }
            manualRecoveryVms    | 11      | DAR-003 | ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 5m, hostRtoSeconds: 1h }
            replicaPairRpo       | 6m      | DAR-003 | ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 5m, hostRtoSeconds: 1h }
            replicaPairRto       | 2h      | DAR-003 | ArchitectureOption: { replicaVms: 12, hostRpoSeconds: 5m, hostRtoSeconds: 1h }
            replicaLongestFrequency | 8m   | DRP-006 | ReplicationSetup: { frequencySeconds: 15m }, DesignWindows: { version: 2025 }
            replicaDefaultFrequency | 2m   | DRP-006 | ReplicationSetup: { frequencySeconds: 5m }, DesignWindows: { version: 2012 }
            replicaLogPercent    | 49      | DRP-008 | ReplicationSetup: { logPercent: 50 }
            s2dMinimumCacheDrives| 3       | DST-003 | PoolLayout: { capacityDrives: 4, cacheDrives: 2 }
            exchangeVcpusPerCore | 1       | DCU-003 | CpuCapacity: { vcpusPerCore: 2 }, DesignRequirement: { kind: exchange }
            standardEditionVms   | 1       | DLC-002 | DesignLayout: { vmsPerHost: 2 }, DesignWindows: { datacenter: no }
            """)
    void aStricterThresholdMakesItsRuleObject(String key, String value, String rule, String text) {
        List<Fact> facts = Yaml.read("facts.yaml", "[{ " + text + " }]", FactText::read);
        RuleBase shipped = Advisor.shipped().compiled();
        RuleBase changed = shipped.withLimits(ProductLimits.shipped().overriddenBy("limits.yaml", file(key, value)));
        Predicate<RuleResult> objects = result -> result.rule().equals(rule) && result.outcome() != CheckOutcome.PASSED;

        assertThat(shipped.check(facts, Set.of())).noneMatch(objects);
        assertThat(changed.check(facts, Set.of())).anyMatch(objects);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            synchronousRoundTrip     | 0ms     | value '0ms' must be above 0
            s2dMinimumNetwork        | 0Gbit/s | must be above 0
            azureStandardChurn       | 0MB/s   | must be above 0
            s2dMinimumNodes          | 17      | must be at most s2dMaximumNodes '16'
            s2dMinimumVersion        | 2017    | version '2017'
            clusterNodes             | 0       | value '0' is not between 2 and
            linkHeadroomPercent      | -1      | value '-1' is not between 0 and
            clusterNode              | 64      | key 'clusterNode'
            """)
    void anInvalidLimitIsRefusedWithFileAndLine(String key, String value, String message) throws IOException {
        Files.writeString(folder.resolve("limits.yaml"), file(key, value));

        assertThatThrownBy(() -> RuleLibrary.in(folder))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problems())
                                .singleElement()
                                .asString()
                                .contains("limits.yaml:3", message)
                                .containsPattern("\\n\\S"));
    }

    @Test
    void aLimitNeedsASourceOrAReason() {
        assertThatThrownBy(() -> ProductLimits.shipped().overriddenBy("x", HEADER + "  clusterNodes: { value: 32 }"))
                .hasMessageContaining("has no source");
        assertThatThrownBy(() -> ProductLimits.shipped()
                        .overriddenBy("x", HEADER + "  clusterNodes: { value: 32, source: our handbook }"))
                .hasMessageContaining("is not an https link");
    }

    @Test
    void theRevisionDependsOnTheValuesOfTheLimits() throws IOException {
        Files.writeString(folder.resolve("index.txt"), "");
        String withoutFile = RuleLibrary.in(folder).revision();

        Files.writeString(folder.resolve("limits.yaml"), file("replicaDefaultFrequency", "300s"));
        assertThat(RuleLibrary.in(folder).revision()).isEqualTo(withoutFile);

        Files.writeString(folder.resolve("limits.yaml"), file("replicaDefaultFrequency", "4m"));
        RuleLibrary changed = RuleLibrary.in(folder);
        assertThat(changed.revision()).isNotEqualTo(withoutFile);
        assertThat(changed.limits().get(ProductLimit.REPLICA_DEFAULT_FREQUENCY)).isEqualTo(Duration.ofMinutes(4));
        assertThat(changed.limits().get(ProductLimit.CLUSTER_NODES)).isEqualTo(64);
    }

    @Test
    void aSuiteMayAssertTheShippedLimitOrTheChangedOne() {
        RuleBase rules = Advisor.shipped()
                .compiled()
                .withLimits(ProductLimits.shipped().overriddenBy("limits.yaml", file("campusRoundTrip", "2ms")));

        assertThat(campusSuite("supports at most 1 ms").failures(rules)).isEmpty();
        assertThat(campusSuite("supports at most 2 ms").failures(rules)).isEmpty();
        assertThat(campusSuite("supports at most 3 ms").failures(rules)).hasSize(1);
    }

    private static RuleSuite campusSuite(String says) {
        return RuleSuite.read("suite.yaml", """
                rule: FA-029
                silent: []
                reports:
                  - case: two towns
                    needs: { siteDisaster: yes }
                    have: { roundTrip: 12ms }
                    says:\s""" + says);
    }

    @ParameterizedTest
    @CsvSource({"azureLargestDisk", "azureDiskSize"})
    void aLimitThatTheSimulatorSharesIsRefusedWithItsUpgradeStep(String key) {
        assertThatThrownBy(() -> ProductLimits.shipped().overriddenBy("limits.yaml", file(key, "4095GB")))
                .hasMessageContainingAll("limits.yaml:3", key, "Update a rule folder");
    }

    private static String file(String key, String value) {
        return HEADER + "  " + key + ": { value: " + value + ", chosen: For a test. }\n";
    }

    private static Scenario scenario(String needs, String have) {
        return Scenario.of("test", "format: faultline/scenario/1\nneeds: { " + needs + " }\nhave: { " + have + " }\n");
    }

    private static List<String> sentences(RuleBase rules, Scenario scenario) {
        return rules.judge(scenario).conclusions().stream()
                .map(one -> (one instanceof Conclusion.Needs needs
                                ? needs.prerequisite().state() + ": "
                                : "")
                        + one.sentence().text())
                .toList();
    }
}
