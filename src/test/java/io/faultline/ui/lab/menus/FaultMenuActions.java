package io.faultline.ui.lab.menus;

import io.faultline.fabric.state.FabricState;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.pane.QuietBench;
import java.util.List;
import java.util.stream.Stream;

/// Lists the actions of the Inject fault menu for tests in other packages.
public final class FaultMenuActions {
    private FaultMenuActions() {}

    public static List<Action> of(FabricState state) {
        return new BreakMenu(new QuietBench()).entries(state).stream().flatMap(FaultMenuActions::flatten).toList();
    }

    private static Stream<Action> flatten(MenuEntry entry) {
        return switch (entry) {
            case MenuEntry.Item item -> Stream.of(item.action());
            case MenuEntry.Submenu submenu -> submenu.entries().stream().flatMap(FaultMenuActions::flatten);
        };
    }
}
