package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.planning.environment.ListedVm;
import io.faultline.planning.environment.TestInventories;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.workshop.ScopedVm;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InventoryPreviewTest {

    @Test
    void theCountAndTheMemoryCoverTheSameVms() {
        assertThat(preview("")).contains("VMs4VM memory32 GB");
        assertThat(preview("outOfScope: [SQL0]")).contains("VMs3VM memory24 GB");
    }

    @Test
    void aChangedNameIsShownWithTheOriginal() {
        assertThat(label("web_01", "web|01")).isEqualTo("web_01 (web|01)");
        assertThat(label("web (2)", "web")).isEqualTo("web (2)");
    }

    @Test
    void theDiskTotalSaysWhenItIncludesVmsThatAreOff() {
        var inventory = TestInventories.of(
                List.of(TestInventories.host("esx1", "Prod", 64)),
                List.of(
                        TestInventories.vm("On", "esx1", 8),
                        TestInventories.vm(
                                "Off", "esx1", null, InventoryVm.Status.POWERED_OFF, InventoryVm.Settings.UNKNOWN)));
        var environment = TestInventories.environment(inventory, "needs: {unplannedHostFailure: yes}");

        assertThat(new InventoryPreview(inventory, environment).getElement().getTextRecursively())
                .contains("VM disks, including VMs that are off200 GiB");
        assertThat(preview("")).contains("VM disks400 GiB");
    }

    private static String preview(String scope) {
        var inventory = TestInventories.cluster(2, 4);
        var environment = TestInventories.environment(inventory, "needs: {unplannedHostFailure: yes}\n" + scope);
        return new InventoryPreview(inventory, environment).getElement().getTextRecursively();
    }

    private static String label(String name, String listed) {
        return new ScopedVm(
                        new ListedVm("", name, "", TestInventories.vm(listed, "", 1)), true, true, "", Optional.empty())
                .label();
    }
}
