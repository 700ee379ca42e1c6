package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Section;
import io.faultline.ui.fabric.BenchDock;
import io.faultline.ui.lab.inspector.Inspector;

/// Places the parts of the lab page. A phone shows one of them at a time.
///
/// ```
///   text | notices
///        | map | inspector, while it has a card
///        | console, with the clock
///        | Events, Timeline, Why
/// ```
final class BenchLayout extends Div {
    private final Aside text = new Aside();
    private final Section map = new Section();
    private final BenchDock dock = new BenchDock();
    private boolean hasStatus;

    BenchLayout() {
        addClassName("bench");
        place(text, "bench-text", "Instructions");
        place(map, "bench-map", "Environment");
        add(text, map, dock);
    }

    private static void place(Component part, String name, String label) {
        part.getElement().getClassList().add(name);
        part.getElement().setAttribute("aria-label", label);
    }

    /// Without a fabric there is nothing to draw, to time or to type: a situation stands where the map is otherwise.
    void withoutFabric() {
        addClassName("reading");
        remove(dock);
        map.getElement().setAttribute("aria-label", "Scenario");
    }

    void text(Component part) {
        text.add(part);
    }

    /// Puts the sandbox's status above its suggestions, and its buttons below both. Only the buttons stay in view.
    void aroundText(Component status, Component tools) {
        var scrolling = new Div(status);
        scrolling.add(text.getChildren().toList());
        scrolling.addClassName("sandbox-scroll");
        var column = new Div(scrolling, tools);
        column.addClassName("sandbox-column");
        text.add(column);
        dock.startSmall();
        hasStatus = true;
    }

    boolean hasStatus() {
        return hasStatus;
    }

    /// Adds messages above the map. A phone shows them above every pane.
    void notices(Component part) {
        part.addClassName("bench-notices");
        addComponentAtIndex(indexOf(map), part);
    }

    void map(Component... parts) {
        map.add(parts);
    }

    void inspector(Inspector inspector) {
        place(inspector, "bench-inspector", "Details");
        addComponentAtIndex(indexOf(dock), inspector);
    }

    void clock(Component part) {
        dock.clock(part);
    }

    void console(Component part) {
        Section console = new Section(part);
        place(console, "bench-console", "Console");
        dock.console(console);
    }

    void panels(LabPanels panels) {
        dock.panels(panels);
        panels.onToggle(dock::setPanelOpen);
    }
}
