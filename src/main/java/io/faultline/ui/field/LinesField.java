package io.faultline.ui.field;

import com.vaadin.flow.component.AbstractSinglePropertyField;
import com.vaadin.flow.component.Tag;

/// A plain text of several lines, as every browser has it. It reports what was typed half a second after the last
/// key, and at once when it is left.
@Tag("textarea")
public final class LinesField extends AbstractSinglePropertyField<LinesField, String> {

    private static final int PAUSE = 500;

    /// Flow's debounced synchronization loses the value when two input events in a row have the same text, as when
    /// several lines are inserted at once. Ctrl and Meta report at once, because a shortcut may follow.
    private static final String REPORT_WHILE_TYPING = """
            let timer = 0;
            const report = () => {
              if (!timer) return;
              clearTimeout(timer);
              timer = 0;
              this.dispatchEvent(new Event('change'));
            };
            this.oninput = () => { clearTimeout(timer); timer = setTimeout(report, $0); };
            this.onblur = report;
            this.onkeydown = event => { if (event.ctrlKey || event.metaKey) report(); };""";

    public LinesField(int rows, int longest) {
        super("value", "", false);
        getElement().setAttribute("rows", String.valueOf(rows)).setAttribute("maxlength", String.valueOf(longest));
        setSynchronizedEvent("change");
        addAttachListener(_ -> getElement().executeJs(REPORT_WHILE_TYPING, PAUSE));
    }
}
