package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.DetachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.coordination.gate.ServerBusyException;
import io.faultline.coordination.gate.WorkKind;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.ScenarioAnalyses;
import io.faultline.planning.workshop.analysis.ScenarioAnalysis;
import io.faultline.planning.workshop.analysis.SimulationQueue;
import io.faultline.ui.work.BusyRetry;
import io.faultline.ui.work.PageWork;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Follows the simulation of a scenario while it is on the page, and says how far it is.
public final class SimulationStatus extends Div {

    private final ScenarioAnalyses.Job job;
    private final Runnable progressed;
    private final BusyRetry retry = new BusyRetry();
    private final Span text = new Span();
    private final NativeButton action = new NativeButton();
    private CardFocus focus;
    private SimulationQueue.@Nullable Subscription<CardFocus> subscription;

    /// @param progressed is called in the page's session when more may be known
    public SimulationStatus(ScenarioAnalyses.Job job, CardFocus focus, Runnable progressed) {
        this.job = job;
        this.focus = focus;
        this.progressed = progressed;
        addClassName("simulation-status");
        text.getElement().setAttribute("role", "status");
        action.addClassNames("btn", "small");
        action.addClickListener(click -> {
            if (isFollowing()) {
                unsubscribe();
                show();
            } else {
                click.getSource().getUI().ifPresent(this::subscribe);
            }
        });
        add(text, action);
    }

    /// Has another card or failure simulated first.
    public void focusOn(CardFocus other) {
        focus = other;
        if (subscription != null) {
            subscription.focusOn(other);
        }
    }

    @Override
    protected void onAttach(AttachEvent event) {
        subscribe(event.getUI());
    }

    @Override
    protected void onDetach(DetachEvent event) {
        unsubscribe();
    }

    /// Returns whether no more results arrive until the user selects Simulate.
    public boolean isStopped() {
        return subscription == null || subscription.status() == SimulationQueue.Status.FAILED;
    }

    private boolean isFollowing() {
        return subscription != null
                && List.of(
                                SimulationQueue.Status.WAITING,
                                SimulationQueue.Status.RUNNING,
                                SimulationQueue.Status.SERVER_BUSY)
                        .contains(subscription.status());
    }

    private void subscribe(UI ui) {
        unsubscribe();
        subscription = job.subscribe(PageWork.advisorRequest(WorkKind.DESIGN_SIMULATION), focus, () -> push(ui));
        if (subscription.status() == SimulationQueue.Status.SERVER_BUSY) {
            retry.schedule(() -> subscribe(ui));
        }
        show();
    }

    private void push(UI ui) {
        ui.accessLater(this::show, () -> {}).run();
    }

    private void unsubscribe() {
        retry.cancel();
        if (subscription != null) {
            subscription.cancel();
            subscription = null;
        }
    }

    private void show() {
        text.setText(subscription == null ? "Simulation stopped." : describe(subscription));
        action.setText(isFollowing() ? "Stop" : "Simulate");
        setVisible(!job.analysis().isFinished());
        progressed.run();
    }

    private String describe(SimulationQueue.Subscription<CardFocus> following) {
        ScenarioAnalysis.Progress progress = job.analysis().progress();
        int designs = job.analysis().assessment().allDesigns().size();
        return switch (following.status()) {
            case FINISHED -> "Simulation finished.";
            case WAITING -> "Waiting for the simulator: position " + (following.position() + 1) + " in the queue.";
            case RUNNING -> "Simulating " + Math.min(designs, progress.proofs().size() + 1) + " of " + designs + "…";
            case FAILED -> following.failure().orElseThrow() + " Select Simulate to continue.";
            case SERVER_BUSY -> ServerBusyException.MESSAGE;
        };
    }
}
