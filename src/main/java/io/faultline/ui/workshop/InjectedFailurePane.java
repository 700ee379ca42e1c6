package io.faultline.ui.workshop;

import com.vaadin.flow.component.html.Div;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.Workshop.InjectedFailure;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.environment.FailurePlayback;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;

/// Shows the facilitator's injected failure above whichever page a viewer has open.
final class InjectedFailurePane extends Div {

    private final WorkshopContext context;
    private Optional<InjectedFailure> failure = Optional.empty();
    private List<AnalysisSubject> subjects = List.of();

    InjectedFailurePane(FlowState state) {
        context = state.context().orElseThrow();
        state.observe(this, () -> {
            Optional<InjectedFailure> injected = state.workshop().flatMap(Workshop::failure);
            boolean changed = !injected.equals(failure);
            boolean waiting = subjects.isEmpty();
            failure = injected;
            subjects = state.isOutdated()
                    ? List.of()
                    : state.designs().orElseThrow().subjects();
            if (changed || waiting != subjects.isEmpty()) {
                draw(changed);
            }
        });
    }

    private void draw(boolean scroll) {
        removeAll();
        if (failure.isEmpty() || subjects.isEmpty()) {
            return;
        }
        InjectedFailure injected = failure.get();
        WorkshopServices services = context.services();
        Div frame = Pieces.div(
                "injected-failure",
                new FailurePlayback(subjects, injected.failure(), injected.at(), services.clock(), services.sweeps()));
        frame.addComponentAsFirst(Pieces.div(
                "playback-action",
                context.facilitating()
                        ? Controls.button(
                                "End for everyone",
                                "small",
                                () -> context.facilitation().inject(context.id(), Optional.empty()))
                        : Controls.button("Hide", "small", this::removeAll)));
        add(frame);
        if (scroll) {
            frame.getElement().executeJs("this.scrollIntoView({block: 'start'})");
        }
    }
}
