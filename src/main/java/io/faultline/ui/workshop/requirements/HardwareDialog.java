package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.GROWTH_YEARS;
import static io.faultline.advisor.ScenarioField.HOST_CORE_RESERVE;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY_RESERVE;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Storage;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.architecture.StandardArchitecture;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.HostConfiguration;
import io.faultline.planning.workshop.edit.TargetProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Edits the hardware that is already decided, and the reserves that the rest is sized with.
public final class HardwareDialog {

    private HardwareDialog() {}

    public static void open(FlowState state) {
        var binder = new ScenarioBinder(state);
        var inputs = new QuestionInputs(state);
        Component storage = binder.optionalSelect(
                "Storage type", TargetProperties.storage(), "Automatic", List.of(Storage.values()), Storage::title);
        Component architecture = binder.optionalSelect(
                "Architecture",
                TargetProperties.architecture(),
                "Automatic",
                List.of(StandardArchitecture.values()),
                StandardArchitecture::title);
        Paragraph hint = Controls.hint("");
        var status = new ActionStatus();
        NativeButton clear = Controls.link(
                "Clear values",
                () -> state.edit(latest -> latest.withTarget(latest.target().withValues(Holdings.NEW)))
                        .ifPresent(status::fail));
        Supplier<Optional<HostConfiguration>> selected = () ->
                state.selectedDesign().flatMap(DesignResult::configuration).filter(_ -> !state.isOutdated());
        NativeButton copy = Controls.link(
                "Fill in from the selected design",
                () -> selected.get()
                        .flatMap(hosts -> state.edit(latest -> latest.withTarget(
                                hosts.asTarget().withCompared(latest.target().compared()))))
                        .ifPresent(status::fail));
        state.observe(hint, () -> {
            // Stays in place during a calculation, so that it keeps the focus.
            copy.setVisible(state.canEdit()
                    && state.selectedDesign()
                            .flatMap(DesignResult::configuration)
                            .isPresent());
            copy.getElement().setAttribute("aria-disabled", String.valueOf(state.isOutdated()));
            Scenario scenario = state.inputs().scenario();
            Optional<Strategy> strategy = scenario.target().strategy();
            storage.setVisible(strategy.isPresent());
            clear.setVisible(strategy.isPresent() && state.canEdit());
            hint.setText(
                    scenario.target()
                            .warning(scenario.have(), scenario.actual())
                            .or(() -> strategy.map(HardwareDialog::hint))
                            .orElse(
                                    "Designs use the existing hosts and add what they lack. To enter hardware, select Keep, Extend or Replace."));
        });
        NativeDetails hosts = section(state, inputs, "Hosts", TargetHardware.HOST_FIELDS);
        hosts.setOpen(true);
        new FlowDialog(
                        "Target hardware",
                        Pieces.div("field-grid", strategy(binder), architecture, storage),
                        Pieces.div("flow-heading", hint, status, Pieces.div("flow-row", copy, clear)),
                        Pieces.div(
                                "question-sections",
                                hosts,
                                section(state, inputs, "Drives", TargetHardware.POOL_FIELDS),
                                section(
                                        state,
                                        inputs,
                                        "New hosts at the second site",
                                        TargetHardware.SECOND_SITE_FIELDS),
                                new NativeDetails(
                                        "Years of growth and host reserves",
                                        new QuestionList(
                                                state, List.of(GROWTH_YEARS, HOST_MEMORY_RESERVE, HOST_CORE_RESERVE)))))
                .wide()
                .open();
    }

    static Div strategy(ScenarioBinder binder) {
        return binder.segments(
                "Hardware",
                TargetProperties.strategy(),
                ScenarioBinder.withNone(List.of(Strategy.values())),
                strategy -> strategy.map(HardwareDialog::label).orElse("As needed"));
    }

    private static NativeDetails section(
            FlowState state, QuestionInputs inputs, String title, List<ScenarioField<?>> fields) {
        Map<ScenarioField<?>, Component> byField = new LinkedHashMap<>();
        fields.forEach(field -> byField.put(field, inputs.target(field)));
        var details = new NativeDetails(
                title, Pieces.div("field-grid", byField.values().toArray(Component[]::new)));
        details.setOpen(fields.stream().anyMatch(state.inputs().given().target().values()::has));
        state.observe(details, () -> {
            TargetHardware target = state.inputs().given().target();
            byField.forEach((field, input) -> input.setVisible(target.accepts(field)));
            details.setVisible(fields.stream().anyMatch(target::accepts));
        });
        return details;
    }

    private static String label(Strategy strategy) {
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
