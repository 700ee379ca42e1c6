package io.faultline.ui.report;

import com.vaadin.flow.component.html.NativeButton;

/// Opens the browser's print dialog.
public final class PrintButton extends NativeButton {

    public PrintButton() {
        super("Print or save as PDF");
        addClassNames("btn", "small", "primary");
        addClickListener(_ -> getUI().ifPresent(ui -> ui.getPage().executeJs("window.print()")));
    }
}
