package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.GROWTH_PERCENT;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.VM_COUNT;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.hardware.CapacitySum;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.PoolBreakdown;
import io.faultline.planning.workshop.edit.DemandProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.ScenarioDialog;
import io.faultline.ui.workshop.flow.StepPane;
import io.faultline.ui.workshop.summary.CapacityPane;
import io.faultline.ui.workshop.summary.RecommendationPanel;
import io.faultline.ui.workshop.summary.ScenarioAnswerCard;
import io.faultline.ui.workshop.whatif.WhatIfLinks;
import io.faultline.units.Plural;
import java.util.List;
import java.util.stream.Stream;

/// The Requirements step: the situations to handle beside their answer, and then the hardware to check.
public final class RequirementsStep extends StepPane {

    /// Asked on the step itself, unless an inventory answers them.
    private static final List<ScenarioField<?>> BASICS = List.of(HOSTS, VM_COUNT, SHARED_STORAGE);

    private final H1 title = new H1("What do you need to handle?");
    private final NativeButton groups;
    private final NativeButton policyLink;
    private final RequirementRow siteMove;
    private final SettingRow today = new SettingRow("Today");
    private final Span hardware = Pieces.span("dim grow", "");
    private final Span growth = Pieces.span("dim grow", "");
    private final Span policy = Pieces.span("dim grow", "");

    private final Div environment = Pieces.div("requirements-environment");
    private final Div capacity = Pieces.div("design-content drives");

    public RequirementsStep(FlowState state) {
        super(state);
        addClassName("requirements-step");
        var inputs = new QuestionInputs(state);
        groups = Controls.link("", () -> GroupsDialog.open(state));
        Div needs = Pieces.div("situations");
        Stream.of(Need.values())
                .filter(need -> need != Need.PLANNED_SITE_MOVE)
                .forEach(need -> needs.add(new RequirementRow(state, new DemandProperties(need), false)));
        siteMove = new RequirementRow(state, new DemandProperties(Need.PLANNED_SITE_MOVE), false);
        siteMove.setVisible(false);
        needs.add(siteMove);
        var hosts = (TextField) inputs.existing(HOSTS);
        today.addField("Hosts", hosts);
        today.addField("VMs", (TextField) inputs.existing(VM_COUNT));
        today.add(inputs.existing(SHARED_STORAGE, "SAN or SMB 3"));
        today.addClassName("environment-row");
        String verb = state.canEdit() ? "Edit" : "Show";
        var hardwareRow = new SettingRow(
                HardwareDialog.strategy(new ScenarioBinder(state)),
                hardware,
                Controls.link(verb + " hardware", () -> HardwareDialog.open(state)));
        var growthRow = new SettingRow("Growth");
        growthRow.addField("", (TextField) inputs.existing(GROWTH_PERCENT));
        growthRow.add(growth, CapacityPane.link(state, RequirementsStep::firstSum));
        var policyRow = new SettingRow("Policy");
        policyRow.add(policy, Controls.link(verb + " policy", () -> PolicyDialog.open(state)));
        var settings = new FlowCard(today, hardwareRow, growthRow, policyRow);
        var questions =
                new KeyQuestions(state, field -> state.inputs().environment().isEmpty() && BASICS.contains(field));
        environment.add(new H2("Your hardware"), settings, new FlowCard(questions), capacity);
        environment.setVisible(false);
        policyLink = Controls.link(verb + " policy", () -> PolicyDialog.open(state));
        Div hint = Pieces.div("flow-heading dim", Pieces.div("flow-row", groups, policyLink));
        if (state.canEdit() && state.workshop().isEmpty()) {
            hint.addComponentAsFirst(new Span(
                    new Span("Select all that apply, or open an "),
                    Controls.link("example", () -> ScenarioDialog.open(state)),
                    new Span(".")));
        }
        add(
                Pieces.div("requirements-form", title, needs, hint, environment),
                Pieces.div("requirements-answer", new ScenarioAnswerCard(state), new RecommendationPanel(state, () -> {
                    environment.setVisible(true);
                    policyLink.setVisible(false);
                    hosts.focus();
                })));
        if (state.workshop().isEmpty()) {
            footerStart().add(new WhatIfLinks());
        }
    }

    private static String firstSum(DesignSizing figures) {
        CapacitySum sum = figures.sums().getFirst();
        return sum.resource().title() + ": " + sum.shortText();
    }

    @Override
    protected void refresh() {
        Scenario given = state.inputs().given();
        Scenario assessed = state.inputs().scenario().together();
        // Once shown, the fields stay, also while the user clears the last of them.
        environment.setVisible(environment.isVisible()
                || ScenarioAnswer.describesHardware(state.inputs().scenario())
                || !state.inputs().governed().policy().describe().isEmpty()
                || !given.exemptions().isEmpty()
                || given.have().has(GROWTH_PERCENT));
        policyLink.setVisible(!environment.isVisible());
        groups.setText(
                given.workloads().isEmpty()
                        ? "Set targets per group"
                        : "Targets of " + Plural.of(given.workloads().size(), "group"));
        groups.setVisible(state.canEdit() || !given.workloads().isEmpty());
        siteMove.setVisible(siteMove.isVisible() || assessed.wanted().contains(Need.PLANNED_SITE_MOVE));
        today.setVisible(state.inputs().environment().isEmpty());
        hardware.setText(SettingsText.hardware(given.target()));
        boolean summed = state.selectedDesign()
                .filter(design -> !design.figures().sums().isEmpty())
                .isPresent();
        growth.setText(SettingsText.growth(assessed.have(), summed));
        growth.setVisible(!growth.getText().isEmpty());
        policy.setText(SettingsText.policy(
                state.inputs().governed().forCluster(state.inputs().cluster())));

        capacity.removeAll();
        if (assessed.wanted().isEmpty()) {
            var limits = state.services().advisors().current().library().limits();
            PoolBreakdown.findLimitWarning(given, limits)
                    .ifPresent(warning -> capacity.add(new H3("Drive capacity"), new Span(warning)));
            PoolBreakdown.of(given, limits)
                    .ifPresent(pool -> capacity.add(new H3("Drive capacity"), Controls.values(pool.rows())));
        }
        List<DesignResult> designs = state.summary().designs();
        int options = state.summary().hasRequirements()
                ? ComparedDesigns.of(designs, state.selectedIndex(), false)
                        .cards()
                        .size()
                : 0;
        nextButton().setText(options > 1 ? "Compare " + options + " options" : "Show options");
    }
}
