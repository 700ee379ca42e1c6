package io.faultline.planning.search;

import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static io.faultline.planning.search.Assessments.ASSESSOR;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.design.replication.ReplicationLoad;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.WriteSamples;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MeasuredWritesDesignTest {

    private static final long MB = 1L << 20;

    private static InventoryVm sampled(String name, int... megabytes) {
        List<Integer> rates =
                Arrays.stream(megabytes).mapToObj(rate -> rate * 1_024).toList();
        return vm(name, "a", 8).withWriteSamples(new WriteSamples(Instant.EPOCH, 300L * rates.size(), rates));
    }

    @ParameterizedTest
    @CsvSource({"'', 5", "', averageWrites: 14MB/s', 7"})
    void theLinkCarriesWhatTheReplicatedVmsWroteTogether(String stated, long average) {
        var inventory = new Inventory(
                InventorySource.COLLECTOR,
                List.of(),
                List.of(host("a", "Prod", 256), host("b", "Prod", 256)),
                List.of(
                        sampled("ERP1", 1, 9, 9, 1, 1, 1, 1, 1),
                        sampled("ERP2", 1, 1, 1, 1, 1, 1, 5, 5),
                        sampled("Backup", 0, 0, 0, 0, 40, 0, 0, 0)),
                List.of(),
                List.of());
        String scenario = """
                needs: {}
                have: { secondSite: yes, betweenSites: 80Mbit/s, roundTrip: 30ms%s }
                workloads:
                  - { name: ERP, match: ["ERP*"], needs: { siteDisaster: { rpo: 1h } } }
                """.formatted(stated);

        ReplicationLoad load = ASSESSOR.assess(
                        TestInventories.environment(inventory, scenario).scenario())
                .recommended()
                .design()
                .replication()
                .load(ReplicaTarget.SECONDARY_SITE)
                .orElseThrow();

        assertThat(load.traffic().average()).isEqualTo(average * MB);
        assertThat(load.traffic().peak()).isEqualTo(2 * average * MB);
        assertThat(load.isMeasured()).isTrue();
    }
}
