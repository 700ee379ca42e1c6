package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.HtmlComponent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.function.SerializableRunnable;
import io.faultline.planning.workshop.analysis.CalculationProgress;
import java.util.concurrent.atomic.AtomicInteger;

/// A progress bar that another thread advances.
public final class ProgressIndicator extends HtmlComponent {

    private static final int STEPS = 50;

    public ProgressIndicator(String label) {
        super("progress");
        getElement().setAttribute("aria-label", label).setAttribute("max", String.valueOf(STEPS));
    }

    /// Empties the bar, and returns a listener that keeps the page's work off the calculating thread.
    public CalculationProgress restart() {
        var reached = new AtomicInteger();
        SerializableRunnable draw = () -> getElement().setAttribute("value", reached.toString());
        draw.run();
        Runnable push = UI.getCurrent().accessLater(draw, () -> {});
        return (done, total) -> {
            int step = STEPS * done / Math.max(1, total);
            if (reached.getAndAccumulate(step, Math::max) < step) {
                Thread.startVirtualThread(push);
            }
        };
    }
}
