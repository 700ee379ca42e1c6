package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.TargetHardware.Storage;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.workshop.edit.TargetProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The hardware that is already decided. The rest is sized.
final class NewHardwareQuestions {
    private NewHardwareQuestions() {}

    /// Returns the question of whether the existing hosts are kept, extended or replaced.
    static FormQuestion strategy(FlowState state) {
        return new FormQuestion(
                "Existing hosts: keep, extend or replace",
                new ScenarioBinder(state)
                        .segments(
                                "Existing hosts",
                                TargetProperties.strategy(),
                                ScenarioBinder.withNone(List.of(Strategy.values())),
                                chosen ->
                                        chosen.map(NewHardwareQuestions::label).orElse("As needed")));
    }

    /// Returns the section.
    ///
    /// @param values the questions for the fields of [TargetHardware]
    static QuestionSection section(FlowState state, FormQuestion strategy, Collection<FormQuestion> values) {
        var binder = new ScenarioBinder(state);
        Component architecture = binder.optionalSelect(
                "Architecture",
                TargetProperties.architecture(),
                "Automatic",
                List.of(StandardArchitecture.values()),
                StandardArchitecture::title);
        Component storage = binder.optionalSelect(
                "Storage type", TargetProperties.storage(), "Automatic", List.of(Storage.values()), Storage::title);
        List<FormQuestion> questions = new ArrayList<>(List.of(
                strategy,
                new FormQuestion("Architecture", architecture),
                new FormQuestion(
                        "Storage type",
                        storage,
                        () -> state.inputs().scenario().target().strategy().isPresent())));
        questions.addAll(values);
        return new QuestionSection("New hardware", questions, introduction(state));
    }

    private static Div introduction(FlowState state) {
        Paragraph hint = Controls.hint("");
        var status = new ActionStatus();
        NativeButton clear = Controls.link(
                "Clear values",
                () -> state.edit(latest -> latest.withTarget(latest.target().withValues(Holdings.NEW)))
                        .ifPresent(status::fail));
        NativeButton copy = Controls.link(
                "Fill in from the selected design",
                () -> copySelectedDesign(state).ifPresent(status::fail));
        state.observe(hint, () -> {
            // Stays in place during a calculation, so that it keeps the focus.
            copy.setVisible(state.canEdit()
                    && state.selectedDesign()
                            .flatMap(DesignResult::configuration)
                            .isPresent());
            copy.getElement().setAttribute("aria-disabled", String.valueOf(state.isOutdated()));
            Scenario scenario = state.inputs().scenario();
            Optional<Strategy> strategy = scenario.target().strategy();
            clear.setVisible(strategy.isPresent() && state.canEdit());
            hint.setText(scenario.target()
                    .warning(scenario.have(), scenario.actual())
                    .or(() -> strategy.map(NewHardwareQuestions::hint))
                    .orElse("Designs use the existing hosts and add what they lack. "
                            + "To enter hardware, select Keep, Extend or Replace."));
        });
        return Pieces.div("flow-heading", hint, status, Pieces.div("flow-row", copy, clear));
    }

    /// Returns the reason if the change is refused.
    private static Optional<String> copySelectedDesign(FlowState state) {
        return state.selectedDesign()
                .flatMap(DesignResult::configuration)
                .filter(_ -> !state.isOutdated())
                .flatMap(hosts -> state.edit(latest -> latest.withTarget(
                        hosts.asTarget().withCompared(latest.target().compared()))));
    }

    static String label(Strategy strategy) {
        return switch (strategy) {
            case KEEP -> "Keep";
            case EXTEND -> "Extend";
            case REPLACE -> "Replace";
        };
    }

    private static String hint(Strategy strategy) {
        return switch (strategy) {
            case KEEP -> "No host is added. Enter the upgrades that are decided; others are proposed as needed.";
            case EXTEND -> "The host count includes the existing hosts. Cores and memory are those of an added host.";
            case REPLACE -> "Enter what is decided. Empty values are sized, and entered ones are never changed.";
        };
    }
}
