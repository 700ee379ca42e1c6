package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.ui.advisor.element.Pieces;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The content of one step, and its parts of the footer.
public abstract class StepPane extends Div {

    protected final FlowState state;
    private final Div footerStart = Pieces.div("flow-row");
    private final Div footerEnd = Pieces.div("flow-row");
    private final NativeButton next = new NativeButton();
    private final Map<String, List<Object>> shown = new HashMap<>();

    protected StepPane(FlowState state) {
        this.state = state;
        addClassName("flow-step");
        next.addClassNames("btn", "primary");
        state.observe(this, this::refresh);
    }

    /// Shows the state, on attach and after every change. It must keep focus, typed text and open dialogs.
    protected abstract void refresh();

    /// Returns whether the values differ from those of the previous call for this part.
    protected final boolean changed(String part, Object... values) {
        List<Object> current = List.of(values);
        return !current.equals(shown.put(part, current));
    }

    public final Div footerStart() {
        return footerStart;
    }

    public final Div footerEnd() {
        return footerEnd;
    }

    /// Returns the button that opens the next step. The last step does not show it.
    public final NativeButton nextButton() {
        return next;
    }
}
