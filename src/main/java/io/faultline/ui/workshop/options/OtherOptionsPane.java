package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;

/// Shows the options that have no card: beside the cards, or in a dialog if the cards take the whole width.
final class OtherOptionsPane extends Section {

    private static final String TITLE = "Other options";

    private final Div beside = Pieces.div("other-option-lines");
    private final Div onRequest = Pieces.div("other-option-lines");
    private final FlowDialog dialog = new FlowDialog(TITLE, onRequest);
    private final NativeButton button = Controls.button("", "small", dialog::open);

    OtherOptionsPane() {
        addClassName("other-options");
        add(new H2(TITLE), beside);
    }

    /// Returns the button that opens the dialog. It is hidden while the list is beside the cards.
    NativeButton button() {
        return button;
    }

    void show(OtherOptionsList list, boolean inDialog) {
        beside.removeAll();
        onRequest.removeAll();
        (inDialog ? onRequest : beside)
                .add(
                        list.count() > 0
                                ? list
                                : Controls.hint(
                                        "No other architecture is a candidate for these requirements and this hardware."));
        setVisible(!inDialog);
        button.setVisible(inDialog);
        button.setText(TITLE + " (" + list.count() + ")");
        if (!inDialog) {
            closeDialog();
        }
    }

    void closeDialog() {
        dialog.close();
    }
}
