package io.faultline.ui.lab.map;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.grid.Grid;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.blueprint.Blueprint;
import io.faultline.fabric.command.OperatorCommand;
import io.faultline.fabric.state.FabricState;
import io.faultline.fabric.vm.StopKind;
import io.faultline.planning.environment.LargeEnvironments;
import io.faultline.testing.Fabrics;
import io.faultline.testing.Screens;
import io.faultline.testing.Story;
import io.faultline.testing.VmPlan;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Glances;
import io.faultline.ui.lab.pane.QuietBench;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Seat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/// The search bar and the Roles table of a cluster with 22 hosts and 685 VMs.
class VmSearchBarTest {
    private static final FabricState PROD =
            Blueprint.read("prod.yaml", LargeEnvironments.blueprint(22, 685)).state();
    private static final String FAILED_HOST = LargeEnvironments.hostName(4);
    private static final Seat SEAT = Seat.at("patch-a-host-without-downtime");

    private final Story story = Story.of(PROD);
    private final QuietBench bench = new QuietBench();
    private final ListTwin list = new ListTwin(bench, SEAT.attempt(), _ -> {});
    private final VmSearchBar bar = new VmSearchBar(bench, list, () -> list.setVisible(true));

    @AfterAll
    static void close() {
        SEAT.close();
    }

    @Test
    void aSmallLabHasNoSearchBar() {
        bar.show(Glances.of(Story.of(Fabrics.cluster(2, VmPlan.vm("SQL01")))));

        assertThat(bar.isVisible()).isFalse();
    }

    @Test
    void typingOpensTheListAndIgnoresCaseAccentsAndWordOrder() {
        list.setVisible(false);
        show();

        search("0009 MULLER'S");

        assertThat(list.isVisible()).isTrue();
        assertThat(column(0)).containsExactly("Müller's Buchhaltung 0009");
        assertThat(Screens.text(bar)).contains("1 of 685");
        search("ファイル-0005");
        assertThat(column(0)).containsExactly(LargeEnvironments.vmName(5));
        search("(restored .*");
        assertThat(column(0)).isEmpty();
        search("");
        assertThat(column(0)).hasSize(685);
    }

    @Test
    void theVmsOfTheSelectedHostStayListedWhenTheSelectionChanges() {
        bench.selected = Optional.of(Things.host(FAILED_HOST));
        show();

        Screens.click(button("VMs on " + FAILED_HOST));
        bench.selected = Optional.of(Things.vm(LargeEnvironments.vmName(26)));
        show();

        assertThat(column(2)).hasSize(31).containsOnly(FAILED_HOST);
        Screens.click(button("VMs on " + FAILED_HOST));
        assertThat(column(2)).hasSize(685);
    }

    @Test
    void vmsAreListedAsDownFromThePowerLossUntilTheirExpectedTime() {
        story.when(new OperatorCommand.StopVm(story.vm("SQLPRD0000"), StopKind.TURN_OFF))
                .failsPower(FAILED_HOST);
        show();

        Screens.click(button("VMs down: 31"));

        assertThat(column(2)).hasSize(31).containsOnly(FAILED_HOST);
        assertThat(column(3)).containsOnly("Expected at 10:05:05");
        story.advance(Duration.ofSeconds(304));
        show();
        assertThat(column(1)).hasSize(31).containsOnly("Starting");
        story.advance(Duration.ofSeconds(2));
        show();
        assertThat(column(0)).isEmpty();
        assertThat(Screens.text(bar)).contains("VMs down: 0");
    }

    private void show() {
        Glance glance = Glances.of(story);
        list.show(glance);
        bar.show(glance);
    }

    private void search(String text) {
        Screens.all(bar, TextField.class).getFirst().setValue(text);
    }

    private NativeButton button(String text) {
        return Screens.all(bar, NativeButton.class).stream()
                .filter(button -> button.getText().equals(text))
                .findFirst()
                .orElseThrow();
    }

    private List<String> column(int index) {
        Grid<?> grid = (Grid<?>) Screens.all(list, ListPage.class).getFirst().getComponentAt(1);
        return grid.getListDataView()
                .getItems()
                .map(row -> ((ListRow) row).cells().get(index).text())
                .toList();
    }
}
