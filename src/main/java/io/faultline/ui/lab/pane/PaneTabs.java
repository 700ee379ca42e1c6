package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/// A few tabs of which one is seen. Only what is seen is told what is.
public final class PaneTabs extends Div implements Pane {
    private final Div list = new Div();
    private final Div panel = new Div();
    private final Map<NativeButton, Supplier<? extends Component>> tabs = new LinkedHashMap<>();
    private @Nullable Glance last;
    private NativeButton chosen = new NativeButton();

    public PaneTabs(String label) {
        addClassName("pane-tabs");
        list.addClassName("tabs");
        list.getElement().setAttribute("role", "tablist");
        list.getElement().setAttribute("aria-label", label);
        panel.addClassName("tab-panel");
        panel.getElement().setAttribute("role", "tabpanel");
        panel.getElement().setAttribute("tabindex", "0");
        TabKeys.on(list);
        add(list, panel);
    }

    public <C extends Component & Pane> C tab(String name, C content) {
        lazyTab(name, () -> content);
        return content;
    }

    /// Adds a tab whose content is created when it is first selected.
    public <C extends Component & Pane> void lazyTab(String name, Supplier<C> content) {
        NativeButton tab = new NativeButton(name);
        tab.getElement().setAttribute("role", "tab");
        tab.addClickListener(click -> choose(tab));
        tabs.put(tab, SingletonSupplier.of(content));
        list.add(tab);
        if (tabs.size() == 1) {
            choose(tab);
        } else {
            mark(tab, false);
        }
    }

    /// Whether there is anything on it to see.
    public void offer(String name, boolean is) {
        tabs.keySet().stream().filter(tab -> tab.getText().equals(name)).forEach(tab -> tab.setVisible(is));
    }

    /// By the name on it; it gets the focus, since what led there is gone.
    public void choose(String name) {
        reveal(name);
        chosen.focus();
    }

    /// Selects a tab by its name and leaves the focus where it is.
    public void reveal(String name) {
        tabs.keySet().stream()
                .filter(tab -> tab.getText().equals(name))
                .findFirst()
                .ifPresent(this::choose);
    }

    private void choose(NativeButton tab) {
        chosen = tab;
        tabs.keySet().forEach(each -> mark(each, each == tab));
        panel.removeAll();
        Component content = selectedContent();
        if (content != null) {
            panel.add(content);
            panel.getElement().setAttribute("aria-label", tab.getText());
            Glance known = last;
            if (known != null && content instanceof Pane pane) {
                pane.show(known);
            }
        }
    }

    private @Nullable Component selectedContent() {
        Supplier<? extends Component> content = tabs.get(chosen);
        return content == null ? null : content.get();
    }

    private static void mark(NativeButton tab, boolean on) {
        tab.getElement().setAttribute("aria-selected", Boolean.toString(on));
        tab.getElement().setAttribute("tabindex", on ? "0" : "-1");
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        if (selectedContent() instanceof Pane seen) {
            seen.show(glance);
        }
    }

    @Override
    public void pass(Glance later) {
        last = later;
        if (selectedContent() instanceof Pane seen) {
            seen.pass(later);
        }
    }
}
