package io.faultline.ui.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.select.Select;
import com.vaadin.flow.server.VaadinService;
import com.vaadin.flow.server.VaadinSession;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.TestGates;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkLimits;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.InventoryVm;
import io.faultline.planning.inventory.reader.InventoryLimits;
import io.faultline.planning.inventory.reader.SampleFiles;
import io.faultline.ui.work.BusyRetry;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@ViewPackages(classes = InventoryUploadPaneTest.class)
class InventoryUploadPaneTest extends BrowserlessTest {

    private static final String UNKNOWN_COLUMNS = "Asset,RAM\n<b>A</b>,2048\nB,4096\n";

    private final List<Inventory> imported = new ArrayList<>();
    private final WorkGate gate = TestGates.executing(Runnable::run)
            .withLimits(WorkKind.INVENTORY_IMPORT, WorkLimits.of(1, 0, 3).withMemory(4_096));
    private InventoryUploadPane pane;

    @BeforeEach
    void show() {
        pane = new InventoryUploadPane(imported::add, gate);
        UI.getCurrent().add(pane);
    }

    @Test
    void severalFilesBecomeOneInventory() {
        upload(SampleFiles.V_INFO, SampleFiles.V_HOST);

        assertThat(imported).singleElement().hasToString("RVTools inventory of 2 hosts and 6 VMs");
        assertMemoryIsReleased();
    }

    @Test
    void anUnknownTableWaitsForItsMapping() {
        upload(UNKNOWN_COLUMNS);
        assertThat(text()).contains("Map columns", "<b>A</b>", "4096");
        click("Import VMs");
        assertThat(imported).isEmpty();
        assertThat(select("VM name").isInvalid()).isTrue();
        assertThat(select("Memory").getHelperText()).contains("states no unit");

        select("VM name").setValue("Asset");
        click("Import VMs");

        assertThat(imported.getFirst().vms())
                .extracting(InventoryVm::memoryBytes)
                .containsExactly(2 * SampleFiles.GB, 4 * SampleFiles.GB);
        assertThat(text()).doesNotContain("Map columns");
        assertMemoryIsReleased();
    }

    @Test
    void anotherArrayCanBeSelectedAndDoubtfulRowsNeedAConfirmation() {
        upload("""
                {"vms":[{"Name":"app","RAM":4}],"images":[{"Name":"gold","RAM":2}]}""");
        assertThat(text()).contains("array 'vms'. Each row").doesNotContain("gold");
        test(select("Sheet or array")).selectItem("a.csv, array 'images'");
        click("Import VMs");
        assertThat(imported).isEmpty();
        assertThat(text()).contains("other objects than VMs").doesNotContain("--");
        select("Memory").setValue("");
        assertThat(text()).doesNotContain("Import each row as a VM");
        click("Import VMs");
        click("Import each row as a VM");
        assertThat(imported.getFirst().vms()).extracting(InventoryVm::name).containsExactly("gold");
        assertMemoryIsReleased();
    }

    @Test
    void leavingTheMappingReleasesTheFiles() {
        upload(UNKNOWN_COLUMNS);
        click("Cancel");
        assertMemoryIsReleased();

        upload(UNKNOWN_COLUMNS);
        pane.removeFromParent();
        assertMemoryIsReleased();
    }

    @Test
    void failuresNameTheirCause() {
        upload(SampleFiles.V_HOST);
        assertThat(text()).contains("The inventory was not imported.", "No VMs were found.");
        receive("[{\"name\":\"a\",\"size\":300000000}]\n");
        assertThat(text()).contains("larger than 200 MB").doesNotContain("No VMs");
        receive("[{\"name\":\"a\",\"size\":100}]\nName");
        assertThat(text()).contains("The upload failed.");
        assertThat(imported).isEmpty();
        assertMemoryIsReleased();
    }

    @Test
    void aRefusedReadKeepsTheUploadAndIsRepeated() {
        try (var _ = gate.enter(TestGates.request(WorkKind.INVENTORY_IMPORT, "Grace"))) {
            upload(SampleFiles.V_INFO);
        }
        assertThat(text()).contains(ServerBusyException.MESSAGE);
        assertThat(imported).isEmpty();

        BusyRetry.runPending(UI.getCurrent());
        runPendingChanges();
        assertThat(imported).hasSize(1);
        assertMemoryIsReleased();
    }

    @Test
    void theBrowserRepeatsAnUploadThatFoundNoMemory() {
        gate.reserveMemory(WorkKind.INVENTORY_IMPORT, 4_096);
        upload(SampleFiles.V_INFO);
        assertThat(text()).contains(ServerBusyException.MESSAGE);

        BusyRetry.runPending(UI.getCurrent());
        runPendingChanges();
        UI.getCurrent().getInternals().getStateTree().runExecutionsBeforeClientResponse();
        assertThat(UI.getCurrent().getInternals().containsPendingJavascript("this.resend?.()"))
                .isTrue();
        assertThat(WorkKind.INVENTORY_IMPORT.limits().memoryBytes())
                .as("the largest upload fits in the end")
                .isGreaterThanOrEqualTo(InventoryLimits.TOTAL_BYTES);
    }

    private void upload(String... files) {
        receive(Stream.of(files)
                        .map(file ->
                                "{\"name\":\"a.csv\",\"size\":" + file.getBytes(StandardCharsets.UTF_8).length + "}")
                        .collect(Collectors.joining(",", "[", "]\n"))
                + String.join("", files));
    }

    private void receive(String body) {
        pane.receive(UI.getCurrent(), new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)));
        runPendingChanges();
    }

    private void click(String label) {
        test(find(NativeButton.class).withText(label).single()).click();
        runPendingChanges();
    }

    private static void runPendingChanges() {
        VaadinService.getCurrent().runPendingAccessTasks(VaadinSession.getCurrent());
    }

    @SuppressWarnings("unchecked")
    private Select<String> select(String label) {
        return find(Select.class).withCaption(label).single();
    }

    private String text() {
        return pane.getElement().getTextRecursively();
    }

    private void assertMemoryIsReleased() {
        gate.reserveMemory(WorkKind.INVENTORY_IMPORT, 4_096).release();
    }
}
