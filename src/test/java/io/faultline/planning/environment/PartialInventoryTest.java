package io.faultline.planning.environment;

import static io.faultline.planning.environment.TestInventories.GB;
import static io.faultline.planning.environment.TestInventories.environment;
import static io.faultline.planning.environment.TestInventories.host;
import static io.faultline.planning.environment.TestInventories.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.ActualLayout.ActualVolume;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryHost;
import io.faultline.planning.inventory.InventorySource;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.InventoryVolume;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartialInventoryTest {

    @Test
    void aNodeThatDidNotAnswerIsSimulatedLikeTheOthers() {
        var known = new InventoryHost("a", "Prod", "", 256 * GB, "AMD EPYC 7543", 2, 64, 128, true);
        Environment environment = environment(
                TestInventories.of(List.of(known, InventoryHost.named("b", "Prod")), List.of(vm("web", "a", 8))),
                "needs: {}");

        assertThat(environment.hosts().getLast().memoryKnown()).isFalse();
        assertThat(TestInventories.blueprint(List.of(environment)).lines().filter(line -> line.contains("name: 'b'")))
                .singleElement()
                .asString()
                .contains("memory: 256GB", "cpu: 'AMD EPYC 7543'");
    }

    @Test
    void volumesOfTheSameNameStayWithTheirClusters() {
        var disks = new InventoryVm.Disks(GB, GB, GB, "Volume1");
        var web = new InventoryVm(
                "web", "a", "Prod", InventoryVm.Status.RUNNING, GB, 1, disks, null, "", InventoryVm.Settings.UNKNOWN);
        var inventory = new Inventory(
                InventorySource.COLLECTOR,
                List.of(),
                List.of(host("a", "Prod", 64)),
                List.of(web),
                List.of(
                        new InventoryVolume("Volume1", "Test", 100 * GB, null),
                        new InventoryVolume("Volume1", "Prod", 900 * GB, null)),
                List.of());

        assertThat(environment(inventory, "needs: {}").current().storage().listed())
                .extracting(ActualVolume::sizeBytes)
                .containsExactly(900 * GB);
    }
}
