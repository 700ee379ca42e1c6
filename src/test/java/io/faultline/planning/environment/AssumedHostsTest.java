package io.faultline.planning.environment;

import static io.faultline.planning.environment.TestInventories.vm;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.inventory.InventoryVm;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssumedHostsTest {

    @ParameterizedTest
    @CsvSource({
        "640, 2, '', 3",
        "500, 2, '', 3",
        "640, 2, 'hostMemory: 768GB', 3",
        "640, 100, '', 5",
        "16, 200, '', 8",
        "16, 200, 'hostMemory: 256GB', 15"
    })
    void oneLargeVmMakesTheHostsLargerAndNotMore(int largest, int smallVms, String have, int hosts) {
        List<InventoryVm> vms = new ArrayList<>(List.of(vm("erp", "", largest)));
        for (int number = 0; number < smallVms; number++) {
            vms.add(vm("app" + number, "", 16));
        }

        Environment environment =
                TestInventories.environment(TestInventories.of(List.of(), vms), "needs: {}\nhave: {" + have + "}");

        assertThat(environment.hosts()).hasSize(hosts);
        assertThat(environment.current().vms()).allMatch(vm -> vm.running());
    }
}
