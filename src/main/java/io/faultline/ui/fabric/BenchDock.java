package io.faultline.ui.fabric;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.dependency.JsModule;

/// The lower part of the lab page: `<bench-dock>`. It has the console, the clock and the row of tabs. The browser
/// decides its height.
@Tag("bench-dock")
@JsModule("./bench-dock/bench-dock.ts")
public final class BenchDock extends Component {

    /// Stands in its head and is always seen.
    public void clock(Component part) {
        place(part, "clock");
    }

    public void panels(Component part) {
        place(part, "panels");
    }

    /// Keeps the console low until it has output.
    public void startSmall() {
        getElement().setAttribute("small", true);
    }

    /// Makes room for an open tab.
    public void setPanelOpen(boolean open) {
        getElement().setAttribute("open", open);
    }

    public void console(Component part) {
        place(part, "console");
    }

    private void place(Component part, String slot) {
        part.getElement().setAttribute("slot", slot);
        getElement().appendChild(part.getElement());
    }
}
