package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import io.faultline.advisor.Scenario;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.Workshop;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.analysis.WorkshopDesigns;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.planning.workshop.link.DesignSelection;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.WorkshopServices;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// What the four steps show and change. The Advisor keeps it in the link, and a workshop in the database.
public interface FlowState {

    /// Returns the latest inputs. Their revision does not change with the prices.
    WorkshopInputs inputs();

    /// Returns the last finished calculation, which may be outdated.
    Optional<WorkshopDesigns> designs();

    /// Returns whether the designs are missing or belong to earlier inputs.
    default boolean isOutdated() {
        return designs()
                .filter(calculated -> calculated.inputs().version().equals(inputs().version()))
                .isEmpty();
    }

    /// Returns a number that grows when designs, simulation results or thresholds arrive.
    int resultVersion();

    /// Returns whether the simulation has failed or the user has stopped it.
    boolean isSimulationStopped();

    /// Returns the results of [#designs()] in a few words, with the figures that every step and the record show.
    AssessmentSummary summary();

    boolean canEdit();

    /// Returns whether the server has a policy that does not apply here, because of a lab or an assignment.
    default boolean isStandardSuspended() {
        return inputs().standard().isEmpty() && services().policy().find().isPresent();
    }

    /// Returns the name of the workshop or the scenario; a scenario may have none.
    default String name() {
        return workshop().map(Workshop::title).orElse(inputs().given().name());
    }

    /// Applies a change to the latest scenario, and returns the reason if it is refused.
    Optional<String> edit(UnaryOperator<Scenario> change);

    /// Edits one value. `entry` names it in the notice that another editor has replaced it.
    default <T> Optional<String> save(String entry, ScenarioProperty<T> property, T value) {
        return edit(latest -> property.writeIfChanged(latest, value));
    }

    /// Makes another change to a stored workshop, and returns the reason if it is refused.
    Optional<String> change(Consumer<WorkshopContext> work);

    /// Returns the index of the selected design in [WorkshopDesigns#all()].
    int selectedIndex();

    /// Returns the selected design, with the results of its simulation and its failure sweep so far.
    default Optional<DesignResult> selectedDesign() {
        return summary().designs().stream().skip(selectedIndex()).findFirst();
    }

    default Optional<DesignSelection> selection() {
        return designs()
                .flatMap(WorkshopDesigns::job)
                .map(job -> new DesignSelection(
                        job.analysis(), selectedIndex(), inputs().governed().assessmentDate()));
    }

    /// Selects a design. A participant's selection is their own, and lasts until the facilitator's changes.
    void select(int index);

    /// Returns the key of the selected failure, which can be any text; empty if none was selected.
    String failure();

    void selectFailure(String key);

    /// Returns the index of the design with a key, which an edit may have resized; empty if it is not proposed.
    Optional<Integer> findDesign(String key);

    /// Returns the what-if page that is shown in place of the option cards.
    Optional<WhatIfSelection> whatIf();

    /// Opens a what-if page with the values of a design. Going to any step closes it.
    void openWhatIf(WhatIfTopic topic, int index);

    /// Changes the values of the open page. Like a selection, it starts no calculation.
    void setWhatIfValues(WhatIfValues values);

    default Optional<Workshop> workshop() {
        return Optional.empty();
    }

    default Optional<WorkshopContext> context() {
        return Optional.empty();
    }

    WorkshopServices services();

    /// Returns the query of an Advisor link, with the prices and the selected design.
    String linkQuery();

    void goTo(FlowStep step);

    /// Returns the address of what is shown, without the leading slash.
    String currentAddress();

    /// Returns the word by which the address names the step, such as `options` or `runbook`.
    String section();

    /// Offers to continue the Advisor's scenario in a new workshop, which opens at the given section.
    void convertToWorkshop(String section);

    /// Opens the invitation. In the Advisor, it first offers to create a workshop.
    void invite();

    /// Calls a listener when its owner is attached, and after every change until it is detached.
    void observe(Component owner, Runnable listener);

    /// Like [#observe(Component, Runnable)], but calls the listener only at first and when a value has changed.
    default <T> void observe(Component owner, Supplier<T> value, Consumer<T> listener) {
        var shown = new AtomicReference<T>();
        observe(owner, () -> {
            T current = value.get();
            if (!current.equals(shown.getAndSet(current))) {
                listener.accept(current);
            }
        });
    }
}
