package io.faultline.ui.lab.map;

import io.faultline.ui.fabric.view.Thing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A row of the list twin.
///
/// @param key   what stays the same while the rest changes
/// @param thing what the row is about, when something can be done to it
public record ListRow(String key, Optional<Thing> thing, List<ListCell> cells) {
    public ListRow {
        cells = List.copyOf(cells);
    }

    static ListRow of(Thing thing, ListCell... cells) {
        return new ListRow(thing.kind() + " " + thing.name(), Optional.of(thing), List.of(cells));
    }

    static ListRow of(String key, ListCell... cells) {
        return new ListRow(key, Optional.empty(), List.of(cells));
    }

    ListRow withEmptyCell(int column) {
        List<ListCell> copy = new ArrayList<>(cells);
        copy.set(column, ListCell.text(""));
        return new ListRow(key, thing, copy);
    }
}
