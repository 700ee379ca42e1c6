package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Adds architectures to the comparison and removes them. The scenario lists them, so links and workshops keep them.
final class AddedOptions {

    private final FlowState state;
    private Optional<StandardArchitecture> awaited = Optional.empty();

    AddedOptions(FlowState state) {
        this.state = state;
    }

    /// Adds a column.
    ///
    /// @param replaced the index of the design whose column gives way; empty while there is room
    void add(StandardArchitecture architecture, Optional<Integer> replaced) {
        replaced.ifPresent(this::deselect);
        awaited = Optional.of(architecture);
        editTarget(target -> target.withCompared(Stream.concat(without(target, architecture), Stream.of(architecture))
                .toList()));
    }

    /// Removes the added design at an index.
    void remove(int index) {
        List<DesignResult> designs = state.summary().designs();
        StandardArchitecture architecture = designs.get(index).architecture().type();
        deselect(index);
        awaited = Optional.of(designs.getFirst().architecture().type());
        editTarget(target -> target.withCompared(without(target, architecture).toList()));
    }

    /// Returns once, after the calculation, the design that takes the focus from the link that has disappeared.
    Optional<Integer> takeFocusTarget() {
        if (state.isOutdated()) {
            return Optional.empty();
        }
        List<DesignResult> designs = state.summary().designs();
        Optional<Integer> target = awaited.flatMap(architecture -> IntStream.range(0, designs.size())
                .filter(index -> designs.get(index).architecture().type() == architecture)
                .boxed()
                .findFirst());
        awaited = Optional.empty();
        return target;
    }

    /// Changes the scenario's target, and shows the reason if that is refused.
    private void editTarget(UnaryOperator<TargetHardware> change) {
        state.edit(scenario -> scenario.withTarget(change.apply(scenario.target())))
                .ifPresent(refusal -> new FlowDialog("Not changed", new Paragraph(refusal)).open());
    }

    private void deselect(int index) {
        if (state.selectedIndex() == index) {
            state.select(0);
        }
    }

    private static Stream<StandardArchitecture> without(TargetHardware target, StandardArchitecture architecture) {
        return target.compared().stream().filter(other -> other != architecture);
    }

    /// Withdraws the architecture that the scenario names.
    void returnToRecommendation() {
        state.select(0);
        editTarget(target -> target.withArchitecture(Optional.empty()));
    }
}
