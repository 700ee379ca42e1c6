package io.faultline.ui.lab.map;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.words.EnvironmentSize;
import io.faultline.units.Units;
import org.jspecify.annotations.Nullable;

/// Finds VMs in a large environment, whose map does not draw them all. It filters the Roles table by name, by the
/// selected host, or to the VMs that are down.
public final class VmSearchBar extends Div implements Pane {
    private final Bench bench;
    private final ListTwin list;
    private final Runnable showList;
    private final TextField search = new TextField();
    private final NativeButton down = new NativeButton();
    private final NativeButton onHost = new NativeButton();
    private final Span matches = new Span();
    private VmFilter filter = VmFilter.NONE;
    /// The host of the filter, or else the selected one; empty if there is neither.
    private String offeredHost = "";

    private @Nullable Glance last;

    /// @param showList switches the map pane to the list
    public VmSearchBar(Bench bench, ListTwin list, Runnable showList) {
        this.bench = bench;
        this.list = list;
        this.showList = showList;
        addClassName("vm-search");
        getElement().setAttribute("role", "search").setAttribute("aria-label", "VMs");
        setVisible(false);
        search.setAriaLabel("Find a VM");
        search.setPlaceholder("Find a VM");
        search.setClearButtonVisible(true);
        search.setMaxLength(200);
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.addValueChangeListener(_ -> apply(new VmFilter(search.getValue(), filter.host(), filter.downOnly())));
        down.addClickListener(_ -> apply(new VmFilter(filter.text(), filter.host(), !filter.downOnly())));
        onHost.addClickListener(
                _ -> apply(new VmFilter(filter.text(), filter.host().isEmpty() ? offeredHost : "", filter.downOnly())));
        down.addClassNames("btn", "small");
        onHost.addClassNames("btn", "small");
        matches.addClassNames("xs", "dim");
        matches.getElement().setAttribute("role", "status");
    }

    private void apply(VmFilter next) {
        filter = next;
        list.filterRoles(next);
        if (!next.equals(VmFilter.NONE)) {
            showList.run();
        }
        Glance glance = last;
        if (glance != null) {
            show(glance);
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        FabricState state = glance.view().state();
        if (!isVisible()) {
            if (!EnvironmentSize.isLarge(state)) {
                return;
            }
            add(search, down, onHost, matches);
            setVisible(true);
        }
        long downCount =
                state.vms().stream().filter(vm -> VmFilter.isDown(state, vm)).count();
        label(down, "VMs down: " + Units.count(downCount), filter.downOnly());
        down.setClassName("alert", downCount > 0);
        offeredHost = filter.host().isEmpty()
                ? bench.selected()
                        .filter(thing -> thing.kind().equals("host"))
                        .map(Thing::name)
                        .orElse("")
                : filter.host();
        onHost.setVisible(!offeredHost.isEmpty());
        label(onHost, "VMs on " + offeredHost, !filter.host().isEmpty());
        matches.setText(
                filter.equals(VmFilter.NONE)
                        ? ""
                        : Units.count(filter.select(state).size()) + " of "
                                + Units.count(state.vms().size())
                                + (MapViews.countReplicas(state) == 0 ? "" : " VMs and replicas"));
    }

    private static void label(NativeButton button, String text, boolean pressed) {
        button.setText(text);
        button.getElement().setAttribute("aria-pressed", Boolean.toString(pressed));
    }
}
