package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.router.Location;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.WorkshopSelection;
import io.faultline.planning.workshop.analysis.CalculationProgress;
import io.faultline.planning.workshop.analysis.CardFocus;
import io.faultline.planning.workshop.analysis.DesignCalculator;
import io.faultline.planning.workshop.analysis.DesignChoices;
import io.faultline.planning.workshop.analysis.DesignKey;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.ui.advisor.simulation.CalculationStatus;
import io.faultline.ui.advisor.simulation.SimulationStatus;
import io.faultline.ui.workshop.ChangeListeners;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Calculates and simulates the designs in the background, and notifies the components that show them.
abstract class AbstractFlowState implements FlowState {

    /// Stored instead of a key, so that the selection follows the recommendation.
    static final String RECOMMENDED = "recommended";

    private final WorkshopServices services;
    private final ChangeListeners listeners = new ChangeListeners();
    private final CalculationStatus assessment = new CalculationStatus("assessment");
    private final Div simulation = new Div();
    private final LiveSummary summary = new LiveSummary(this::publishResult);
    private Optional<WorkshopDesigns> designs = Optional.empty();
    private Optional<SimulationStatus> status = Optional.empty();
    private DesignChoices choices = DesignChoices.NONE;
    private Optional<WorkshopInputs.Version> requested = Optional.empty();
    private final Set<FlowStep> visited = EnumSet.noneOf(FlowStep.class);
    private int resultVersion;
    private boolean simulationStopped;

    private String section = "";

    AbstractFlowState(WorkshopServices services) {
        this.services = services;
    }

    abstract WorkshopSelection selected();

    abstract void changeSelection(UnaryOperator<WorkshopSelection> change);

    /// Returns the address of a section, without the leading slash.
    abstract String address(String target);

    final String address(FlowStep step) {
        return address(step.segment());
    }

    @Override
    public String currentAddress() {
        return whatIf().isPresent()
                ? address(FlowStep.WHAT_IF)
                : address(FlowStep.of(section).orElseThrow());
    }

    /// Is called when new designs have arrived, before the listeners are.
    void designsCalculated() {}

    /// Notifies the listeners. If the inputs have changed, their calculation replaces the one in progress.
    final void update() {
        WorkshopInputs inputs = inputs();
        if (!requested.equals(Optional.of(inputs.version()))) {
            boolean opening = requested.isEmpty();
            requested = Optional.of(inputs.version());
            simulation.removeAll();
            summary.stop();
            DesignCalculator calculator = services.calculator();
            Function<CalculationProgress, WorkshopDesigns> work = progress -> calculator.designs(inputs, progress);
            if (opening) {
                assessment.startAndWaitBriefly(work, this::show);
            } else {
                assessment.start(work, this::show);
            }
        }
        status.ifPresent(shown -> shown.focusOn(focus()));
        listeners.notifyChange();
    }

    private void show(WorkshopDesigns calculated) {
        designs = Optional.of(calculated);
        choices = calculated.choices();

        summary.start(calculated, services.sweeps());
        resultVersion++;
        designsCalculated();
        status = calculated.job().map(job -> new SimulationStatus(job, focus(), this::readSimulation));
        status.ifPresent(simulation::add);
        update();
    }

    private CardFocus focus() {
        return new CardFocus(selectedIndex(), failure());
    }

    private void readSimulation() {
        summary.readSimulation();
        if (status.filter(SimulationStatus::isStopped).isPresent() != simulationStopped) {
            simulationStopped = !simulationStopped;
            publishResult();
        }
    }

    @Override
    public boolean isSimulationStopped() {
        return simulationStopped;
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
        // A facilitator may also have left the page by leaving the workshop.
        boolean returns = canEdit() && selected().whatIf().isPresent() && entered.equals(FlowStep.OPTIONS.segment());
        boolean leavesWhatIf = returns || (whatIf().isPresent() && !entered.equals(FlowStep.WHAT_IF));
        section = entered;
        FlowStep.of(entered).ifPresent(visited::add);
        if (leavesWhatIf) {
            changeSelection(selection -> selection.withWhatIf(Optional.empty()));
        }
    }

    /// Returns whether a step has been shown since this page was opened.
    final boolean hasVisited(FlowStep step) {
        return visited.contains(step);
    }

    final boolean isOnOptions() {
        return FlowStep.of(section).equals(Optional.of(FlowStep.OPTIONS));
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
        if (key.isEmpty()) {
            return Optional.of(currentDecision().flatMap(choices::findByLabel).orElse(0));
        }
        return key.equals(RECOMMENDED) ? Optional.of(0) : findDesign(key);
    }

    @Override
    public Optional<Integer> findDesign(String key) {
        return choices.findResized(DesignKey.parse(key));
    }

    @Override
    public void select(int index) {
        changeSelection(selection -> selection.withDesign(keyOf(index)));
    }

    /// Returns the label of the design that was decided on for these inputs. It is selected by default.
    private Optional<String> currentDecision() {
        return workshop()
                .flatMap(workshop -> workshop.decisions().stream()
                        .filter(decision -> decision.revision() == workshop.revision())
                        .findFirst())
                .map(Workshop.FrozenDecision::design);
    }

    final String keyOf(int index) {
        return index == 0 ? RECOMMENDED : choices.keyOf(choices.labels().get(index));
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
    public Optional<WhatIfSelection> whatIf() {
        return selected().whatIf().filter(_ -> isOnOptions());
    }

    @Override
    public void openWhatIf(WhatIfTopic topic, int index) {
        DesignResult design = summary().designs().get(index);
        var page = new WhatIfSelection(
                topic,
                choices.keyOf(choices.labels().get(index)),
                topic.question().valuesOf(design));
        if (selectWhatIf(page) && !section.equals(FlowStep.WHAT_IF)) {
            navigate(address(FlowStep.WHAT_IF));
        }
    }

    @Override
    public void setWhatIfValues(WhatIfValues values) {
        whatIf().filter(open -> !open.values().equals(values)).ifPresent(open -> selectWhatIf(open.withValues(values)));
    }

    private boolean selectWhatIf(WhatIfSelection page) {
        if (page.text().length() > WhatIfSelection.LONGEST_TEXT) {
            Notification.show("These are more values than a what-if page can keep. Remove some of them.");
            return false;
        }
        changeSelection(selection -> selection.withWhatIf(Optional.of(page)));
        return true;
    }

    @Override
    public WorkshopServices services() {
        return services;
    }

    @Override
    public void goTo(FlowStep step) {
        navigate(address(step));
    }

    private static void navigate(String address) {
        var location = new Location(address);
        UI.getCurrent().navigate(location.getPath(), location.getQueryParameters());
    }

    @Override
    public void observe(Component owner, Runnable listener) {
        listeners.observe(owner, listener);
    }
}
