package io.faultline.ui.workshop.today;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.checkbox.Checkbox;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.reader.InventoryFile;
import io.faultline.planning.inventory.reader.InventoryReader;
import io.faultline.testing.Screens;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.workshop.flow.FlowFixture;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContext;

/// Reaches the controls of the Today step that a simulated browser cannot name.
abstract class TodayFixture extends FlowFixture {

    TodayFixture(ApplicationContext beans) {
        super(beans);
    }

    static Inventory read(String... tables) {
        return InventoryReader.open(IntStream.range(0, tables.length)
                        .mapToObj(index ->
                                new InventoryFile(index + ".csv", tables[index].getBytes(StandardCharsets.UTF_8)))
                        .toList())
                .result()
                .checked();
    }

    /// Hands over an inventory as the newest upload control does when it has read the files.
    static SimulatedBrowser upload(SimulatedBrowser browser, Inventory inventory) {
        return act(browser, _ -> all(ReplacementPane.class).getLast().receive(inventory));
    }

    static SimulatedBrowser check(SimulatedBrowser browser, String label) {
        return act(
                browser,
                _ -> all(Checkbox.class).stream()
                        .filter(box -> label.equals(box.getLabel()))
                        .findFirst()
                        .orElseThrow()
                        .setValue(true));
    }

    static <T extends Component> List<T> all(Class<T> type) {
        return Screens.all(UI.getCurrent(), type);
    }

    static Inventory inventory(String... vms) {
        return read(
                "VM,VM UUID,Memory,Cluster,Host,Powerstate,Template,CPUs,Provisioned MiB\n"
                        + Stream.of(vms)
                                .map(vm -> vm + ",poweredOn,False,2,10240\n")
                                .collect(Collectors.joining()),
                "Host,Cluster,CPU Model,# CPU,# Cores,# Memory\n"
                        + Stream.of("p1,Prod", "p2,Prod", "d1,DR")
                                .map(host -> host + ",Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz,1,32,65536\n")
                                .collect(Collectors.joining()));
    }

    /// Opens the findings below the rows, once there are any.
    static SimulatedBrowser openFindings(SimulatedBrowser browser) {
        browser.await(() -> assertThat(browser.texts(".today-all-findings")).hasSize(1));
        return browser.press(browser.texts(".today-all-findings").getFirst());
    }
}
