package io.faultline.ui.report;

import com.vaadin.flow.component.html.NativeButton;

/// Opens the browser's print dialog.
public final class PrintButton extends NativeButton {

    private static final String PRINT = """
            document.body.classList.toggle('without-appendix', $0);
            addEventListener('afterprint', () => document.body.classList.remove('without-appendix'), {once: true});
            window.print()""";

    public PrintButton() {
        this("Print or save as PDF", false);
        addClassName("primary");
    }

    private PrintButton(String text, boolean withoutAppendix) {
        super(text);
        addClassNames("btn", "small");
        addClickListener(_ -> getUI().ifPresent(ui -> ui.getPage().executeJs(PRINT, withoutAppendix)));
    }

    /// Returns a button that prints only the signed pages of a record.
    public static PrintButton withoutAppendix() {
        return new PrintButton("Print without appendix", true);
    }
}
