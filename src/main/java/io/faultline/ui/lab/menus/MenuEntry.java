package io.faultline.ui.lab.menus;

import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.actions.ActionGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// One row of a menu: an action or a submenu.
sealed interface MenuEntry {
    String PATH_SEPARATOR = " > ";

    String label();

    record Item(String label, Action action) implements MenuEntry {}

    /// A row that opens further rows.
    ///
    /// @param state the state of the object that the submenu is named after
    record Submenu(String label, @Nullable StateView state, List<MenuEntry> entries) implements MenuEntry {}

    static List<MenuEntry> items(List<Action> actions) {
        return actions.stream()
                .<MenuEntry>map(action -> new Item(action.words(), action))
                .toList();
    }

    /// Arranges actions in submenus, in the order of their first actions, with More Actions last.
    ///
    /// An action named `Pause > Drain Roles` goes to the submenu Pause, any other to the submenu of its group.
    /// An action that would be alone in its submenu stays in the menu.
    static List<MenuEntry> arrange(List<ActionGroup> groups) {
        Map<String, List<Item>> rows = new LinkedHashMap<>();
        for (ActionGroup group : groups) {
            for (Action action : group.actions()) {
                String[] path = action.words().split(PATH_SEPARATOR, 2);
                String row = path.length > 1 || group.submenu().isEmpty() ? path[0] : group.submenu();
                rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(new Item(path[path.length - 1], action));
            }
        }
        List<MenuEntry> entries = new ArrayList<>();
        rows.forEach((label, items) -> {
            Action first = items.getFirst().action();
            entries.add(
                    items.size() == 1 ? new Item(first.words(), first) : new Submenu(label, null, List.copyOf(items)));
        });
        entries.sort(Comparator.comparing(entry -> entry.label().equals(ActionGroup.MORE)));
        return entries;
    }
}
