package io.faultline.ui.builder;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.Section;
import io.faultline.blueprint.edit.EnvironmentDocument;
import io.faultline.blueprint.edit.EnvironmentItem;
import io.faultline.blueprint.edit.ItemKind;
import io.faultline.ui.course.Told;
import io.faultline.ui.fabric.FabricMap;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.map.MapPreview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The map of the environment that is being edited, with the warnings about it.
final class EnvironmentPreview extends Section {

    private static final int MAX_WARNINGS = 3;
    private static final Map<String, ItemKind> KINDS =
            Map.of("host", ItemKind.HOST, "vm", ItemKind.VM, "volume", ItemKind.VOLUME);

    private final FabricMap map = new FabricMap();
    private final Div selection = BuilderControls.actions();
    private final Told warnings = new Told();
    private final Supplier<EnvironmentDocument> document;

    EnvironmentPreview(Supplier<EnvironmentDocument> document, Consumer<EnvironmentItem> onEdit) {
        this.document = document;
        addClassName("builder-preview");
        getElement().setAttribute("aria-label", "Preview");
        map.onSelect(thing -> {
            selection.removeAll();
            itemOf(thing)
                    .ifPresent(item -> selection.add(
                            BuilderControls.button("Edit " + item.name(), () -> onEdit.accept(item), "small")));
        });
        map.onMenu(request -> itemOf(request.thing()).ifPresent(onEdit));
        add(new Header(new H2("Preview"), selection), warnings, map);
    }

    void refresh() {
        selection.removeAll();
        map.select(null);
        map.show(MapPreview.of(document.get().state()));
        List<String> all = document.get().warnings();
        warnings.hush();
        if (!all.isEmpty()) {
            warnings.note(
                    all.size() > MAX_WARNINGS ? "First " + MAX_WARNINGS + " of " + all.size() + " warnings" : "Warning",
                    all.stream().limit(MAX_WARNINGS).collect(Collectors.joining("\n")));
        }
    }

    private Optional<EnvironmentItem> itemOf(Thing thing) {
        return Stream.ofNullable(KINDS.get(thing.kind()))
                .flatMap(kind -> document.get().items(kind).stream())
                .filter(item -> item.name().equals(thing.name()))
                .findFirst();
    }
}
