package io.faultline.ui.flows;

import com.vaadin.browserless.ComponentTester;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.dom.DomEvent;
import com.vaadin.flow.internal.nodefeature.ElementListenerMap;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/// Operates any control as its element would, including those for which Vaadin has no tester. Each action fails if
/// the control is disabled, hidden or behind a modal dialog.
final class ControlTester extends ComponentTester<Component> {
    ControlTester(Component control) {
        super(control);
    }

    void enter(String text) {
        ensureComponentIsUsable();
        setValueAsUser(text);
    }

    /// Clicks without modifier keys. Every position that a listener asks for is zero.
    @Override
    public void click() {
        var data = new HashMap<String, Object>();
        listeners().getExpressions("click").forEach(name -> data.put(name, name.endsWith("Key") ? false : 0));
        send("click", data);
    }

    void send(String event, Map<String, ?> data) {
        ensureComponentIsUsable();
        listeners()
                .fireEvent(new DomEvent(
                        getComponent().getElement(), event, JsonMapper.shared().valueToTree(data)));
    }

    private ElementListenerMap listeners() {
        return getComponent().getElement().getNode().getFeature(ElementListenerMap.class);
    }
}
