package io.faultline.ui.lab.menus;

import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.pane.QuietBench;
import java.util.List;
import java.util.stream.Stream;

/// Lists the actions of the Inject fault and Cluster menus for tests in other packages.
public final class ToolbarMenuActions {
    private ToolbarMenuActions() {}

    public static List<Action> of(FabricState state) {
        return new BreakMenu(new QuietBench())
                .entries(state).stream().flatMap(ToolbarMenuActions::flatten).toList();
    }

    public static List<Action> of(FabricState state, Cluster cluster) {
        return ClusterMenu.actions(state, cluster);
    }

    private static Stream<Action> flatten(MenuEntry entry) {
        return switch (entry) {
            case MenuEntry.Item item -> Stream.of(item.action());
            case MenuEntry.Submenu submenu -> submenu.entries().stream().flatMap(ToolbarMenuActions::flatten);
        };
    }
}
