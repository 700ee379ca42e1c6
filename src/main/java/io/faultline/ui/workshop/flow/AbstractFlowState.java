package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.Location;
import io.faultline.report.summary.AssessmentSummary;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.workshop.LivePart;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.workshop.WorkshopInputs;
import io.faultline.workshop.WorkshopSelection;
import io.faultline.workshop.analysis.DesignCalculator;
import io.faultline.workshop.analysis.DesignChoices;
import io.faultline.workshop.analysis.DesignKey;
import io.faultline.workshop.analysis.WorkshopDesigns;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/// Calculates and simulates the designs in the background, and notifies the components that show them.
abstract class AbstractFlowState implements FlowState {

    private final WorkshopServices services;
    private final Set<Runnable> listeners = new LinkedHashSet<>();
    private final CalculationStatus assessment = new CalculationStatus("assessment");
    private final Div simulation = new Div();
    private final LiveSummary summary = new LiveSummary(this::publishResult);
    private Optional<WorkshopDesigns> designs = Optional.empty();
    private DesignChoices choices = DesignChoices.NONE;
    private int requestedRevision;
    private int resultVersion;

    private String section = "";

    AbstractFlowState(WorkshopServices services) {
        this.services = services;
    }

    abstract WorkshopSelection selected();

    abstract void changeSelection(UnaryOperator<WorkshopSelection> change);

    /// Returns the address of a step, without the leading slash.
    abstract String address(FlowStep step);

    /// Is called when new designs have arrived, before the listeners are.
    void designsCalculated() {}

    /// Notifies the listeners. If the inputs have changed, their calculation replaces the one in progress.
    final void update() {
        WorkshopInputs inputs = inputs();
        if (inputs.revision() != requestedRevision) {
            requestedRevision = inputs.revision();
            simulation.removeAll();
            summary.stop();
            DesignCalculator calculator = services.calculator();
            assessment.start(progress -> calculator.designs(inputs, progress), this::show);
        }
        for (Runnable listener : List.copyOf(listeners)) {
            if (listeners.contains(listener)) {
                listener.run();
            }
        }
    }

    private void show(WorkshopDesigns calculated) {
        designs = Optional.of(calculated);
        choices = calculated.choices();

        summary.start(calculated, services.sweeps());
        resultVersion++;
        designsCalculated();
        calculated.job().ifPresent(job -> simulation.add(new SimulationStatus(job, summary::readSimulation)));
        update();
    }

    private void publishResult() {
        resultVersion++;
        update();
    }

    @Override
    public AssessmentSummary summary() {
        return summary.current();
    }

    final List<Component> progress() {
        return List.of(assessment, simulation);
    }

    void close() {
        assessment.stop();
        simulation.removeAll();
        summary.stop();
        listeners.clear();
    }

    void enter(String entered) {
        section = entered;
    }

    @Override
    public String section() {
        return section;
    }

    @Override
    public Optional<WorkshopDesigns> designs() {
        return designs;
    }

    @Override
    public boolean isOutdated() {
        return designs.isEmpty() || designs.get().inputs().revision() != inputs().revision();
    }

    @Override
    public int resultVersion() {
        return resultVersion;
    }

    @Override
    public int selectedIndex() {
        return findSelected().orElse(0);
    }

    /// Returns the index of the selected design; empty if it is no longer proposed.
    final Optional<Integer> findSelected() {
        String key = selected().design();
        return key.isEmpty() ? Optional.of(0) : choices.findResized(DesignKey.parse(key));
    }

    @Override
    public void select(int index) {
        changeSelection(selection -> selection.withDesign(keyOf(index)));
    }

    /// The recommended design has no key, so that the selection follows the recommendation.
    final String keyOf(int index) {
        return index == 0 ? "" : choices.keyOf(choices.labels().get(index));
    }

    @Override
    public String failure() {
        return selected().failure();
    }

    @Override
    public void selectFailure(String key) {
        changeSelection(selection -> selection.withFailure(key));
    }

    @Override
    public WorkshopServices services() {
        return services;
    }

    @Override
    public void goTo(FlowStep step) {
        var location = new Location(address(step));
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
    }

    @Override
    public void observe(Component owner, Runnable listener) {
        Runnable start = () -> {
            if (listeners.add(listener)) {
                listener.run();
            }
        };
        owner.addAttachListener(_ -> start.run());
        owner.addDetachListener(_ -> listeners.remove(listener));
        if (owner.isAttached()) {
            start.run();
        }
    }

    @Override
    public <T extends Component & LivePart> T follow(T part) {
        var inputsShown = new AtomicInteger();
        var designsShown = new AtomicInteger();
        observe(part, () -> {
            int revision = inputs().revision();
            workshop().ifPresent(part::show);
            if (inputsShown.getAndSet(revision) != revision) {
                part.show(inputs());
            }
            if (!isOutdated() && designsShown.getAndSet(revision) != revision) {
                designs.ifPresent(part::show);
            }
        });
        return part;
    }
}
