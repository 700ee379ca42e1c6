package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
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

/// The Requirements step: the situations to handle beside their answer, the environment and the policy.
public final class RequirementsStep extends StepPane {

    private final H1 title = new H1("What do you need to handle?");
    private final NativeButton groups;
    private final RequirementRow siteMove;
    private final SettingRow environment = new SettingRow("Environment");
    private final Span described = Pieces.span("dim grow", "");
    private final SettingRow capacitySum = new SettingRow("Capacity");
    private final Span policy = Pieces.span("dim grow", "");

    private final Div capacity = Pieces.div("design-content drives");

    public RequirementsStep(FlowState state) {
        super(state);
        addClassName("requirements-step");

        groups = Controls.link("", () -> GroupsDialog.open(state));
        Div needs = Pieces.div("situations");
        Stream.of(Need.values())
                .filter(need -> need != Need.PLANNED_SITE_MOVE)
                .forEach(need -> needs.add(new RequirementRow(state, new DemandProperties(need), false)));
        siteMove = new RequirementRow(state, new DemandProperties(Need.PLANNED_SITE_MOVE), false);
        siteMove.setVisible(false);
        needs.add(siteMove);
        environment.add(
                described,
                Controls.link(
                        state.canEdit() ? "Describe environment" : "Show environment",
                        () -> EnvironmentPanel.open(state)));
        capacitySum.add(CapacityPane.link(state, RequirementsStep::firstSum));
        var policyRow = new SettingRow("Policy");
        policyRow.add(
                policy, Controls.link((state.canEdit() ? "Edit" : "Show") + " policy", () -> PolicyDialog.open(state)));
        Div settings =
                Pieces.div("requirements-environment", new FlowCard(environment, capacitySum, policyRow), capacity);
        Div hint = Pieces.div("flow-heading dim", groups);
        if (state.canEdit() && state.workshop().isEmpty()) {
            hint.addComponentAsFirst(new Span(
                    new Span("Select all that apply, or open an "),
                    Controls.link("example", () -> ScenarioDialog.open(state)),
                    new Span(".")));
        }
        add(
                Pieces.div("requirements-form", title, needs, hint),
                Pieces.div(
                        "requirements-answer",
                        new ScenarioAnswerCard(state),
                        new RecommendationPanel(state, () -> EnvironmentPanel.open(state)),
                        settings));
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
        // Until then, the answer beside it offers the form.
        environment.setVisible(ScenarioAnswer.describesHardware(state.inputs().scenario()));
        described.setText(SettingsText.environment(state.inputs().scenario()));
        groups.setText(
                given.workloads().isEmpty()
                        ? "Set targets per group"
                        : "Targets of " + Plural.of(given.workloads().size(), "group"));
        groups.setVisible(state.canEdit() || !given.workloads().isEmpty());
        siteMove.setVisible(siteMove.isVisible() || assessed.wanted().contains(Need.PLANNED_SITE_MOVE));
        capacitySum.setVisible(state.selectedDesign()
                .filter(design -> !design.figures().sums().isEmpty())
                .isPresent());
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
                        .columns()
                        .size()
                : 0;
        nextButton().setText(options > 1 ? "Compare " + options + " options" : "Show options");
    }
}
