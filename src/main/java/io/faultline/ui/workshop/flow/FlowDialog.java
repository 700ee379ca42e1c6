package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.shared.Registration;
import io.faultline.ui.workshop.Controls;

/// Details that open on request. The dialog stays open while its step is redrawn, and closes on navigation.
@StyleSheet("flow.css")
public class FlowDialog extends Dialog {

    public FlowDialog(String title, Component... content) {
        setHeaderTitle(title);
        addClassName("flow-dialog");
        setWidth("45rem");
        add(content);
        getFooter().add(Controls.button("Close", "", this::close));
        addAttachListener(attach -> {
            Registration leaving = attach.getUI().addBeforeLeaveListener(_ -> close());
            addDetachListener(detach -> {
                leaving.remove();
                detach.unregisterListener();
            });
        });
    }

    public FlowDialog wide() {
        setWidth("70rem");
        return this;
    }
}
