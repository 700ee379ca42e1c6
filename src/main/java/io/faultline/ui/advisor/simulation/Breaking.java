package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.SteppedWork;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.coordination.gate.WorkSteps;
import io.faultline.planning.simulation.Breaker;
import io.faultline.planning.simulation.Breaker.Found;
import io.faultline.planning.workshop.analysis.SimulationFailures;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Looks for the least that breaks a fabric when somebody asks for it, and shows it as a story, with a table of all
/// faults and what would mend most.
public final class Breaking extends Section {
    private final Supplier<Breaker> subject;
    private final BusyRetry retry = new BusyRetry();
    private final @Nullable RunPlayer player;
    private final Span state = Pieces.span("dim xs", "");
    private final NativeButton go;
    private final Div found = Pieces.div("found");
    private @Nullable SteppedWork errand;

    /// @param subject is made on another thread
    public Breaking(String title, Supplier<Breaker> subject) {
        this(title, subject, null);
    }

    /// @param player of runs, where what is broken is a design
    public Breaking(String title, Supplier<Breaker> subject, @Nullable RunPlayer player) {
        this.subject = subject;

        this.player = player;
        addClassName("breaking");
        state.getElement().setAttribute("role", "status");
        go = Controls.button("Test failures", "small", () -> turn());
        add(Pieces.div("h", new H2(title), state, go), found);
    }

    @Override
    protected void onDetach(DetachEvent event) {
        stop();
    }

    private void turn() {
        if (errand == null && !retry.isPending()) {
            begin(UI.getCurrent());
        } else {
            stop();
            state.setText("Stopped.");
        }
    }

    private void begin(UI ui) {
        go.setText("Stop");
        try {
            errand = PageWork.gate().submitSteps(PageWork.request(WorkKind.FAILURE_SEARCH), new Search(ui), failure -> {
                String reason = SimulationFailures.explain(failure);
                ui.accessLater(() -> refuse(reason), () -> {}).run();
            });
            state.setText("Starting…");
        } catch (ServerBusyException busy) {
            state.setText(ServerBusyException.MESSAGE);
            retry.schedule(() -> begin(ui));
        }
    }

    private void stop() {
        if (errand != null || retry.isPending()) {
            go.setText("Test again");
        }
        retry.cancel();
        if (errand != null) {
            errand.cancel();
            errand = null;
        }
    }

    private void show(Breaker breaker, Found now) {
        if (!now.isOver()) {
            state.setText("Simulating: " + now.done() + " of " + now.size() + " failure scenarios");
            return;
        }
        stop();
        state.setText(Plural.of(now.struck().size(), "failure scenario") + " simulated");
        found.removeAll();
        found.add(new Broken(breaker, now, player));
    }

    private void refuse(String why) {
        stop();
        state.setText("");
        found.removeAll();
        found.add(new Paragraph("Not simulated: " + why));
    }

    /// One blow a step, and now and then a word to the screen.
    private final class Search implements WorkSteps {
        private static final int EACH = 5;
        private final UI ui;
        private @Nullable Breaker breaker;

        Search(UI ui) {
            this.ui = ui;
        }

        @Override
        public boolean next() {
            try {
                Breaker now = breaker;
                if (now == null) {
                    breaker = subject.get();
                    return true;
                }
                boolean more = now.next();
                Found known = now.found();
                if (!more || known.done() % EACH == 0) {
                    ui.access(() -> show(now, known));
                }
                return more;

            } catch (UIDetachedException gone) {
                return false;
            }
        }
    }
}
