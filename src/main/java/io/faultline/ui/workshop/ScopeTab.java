package io.faultline.ui.workshop;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Scenario;
import io.faultline.environment.Environment;
import io.faultline.environment.migration.MigrationPlan;
import io.faultline.environment.migration.MigrationTask;
import io.faultline.environment.migration.VmReadiness;
import io.faultline.environment.migration.VmScope;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import io.faultline.workshop.WorkshopInputs;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Which VMs the designs are for, and for a VMware inventory the work of moving them.
@StyleSheet("workshop-scope.css")
final class ScopeTab extends Div implements LivePart {
    private static final int NAMES_SHOWN = 8;

    private final WorkshopContext context;
    private final Div overview = new Div();
    private final ActionStatus status = new ActionStatus();
    private final ScopeList list;
    private final Div work = new Div();

    ScopeTab(WorkshopContext context) {
        this.context = context;
        list = new ScopeList(context);
        addClassName("scope-tab");
        status.getElement().setAttribute("tabindex", "-1");
        add(Controls.section("Scope", overview, status), work, list);
    }

    @Override
    public void show(WorkshopInputs inputs) {
        overview.removeAll();
        work.removeAll();
        list.setVisible(inputs.environment().isPresent());
        Div actions = Pieces.div("workshop-row");
        inputs.environment()
                .ifPresentOrElse(
                        environment -> showEnvironment(environment, actions),
                        () -> overview.add(new Paragraph(
                                inputs.problem().isEmpty()
                                        ? "The VMs appear here when an inventory has been uploaded."
                                        : inputs.problem())));
        // The scope itself can be why there is no environment, and then there is no list to correct it in.
        if (inputs.environment().isEmpty() && !inputs.given().outOfScope().isEmpty()) {
            actions.add(
                    action("Include all VMs", "All VMs are in scope.", scenario -> scenario.withOutOfScope(List.of())));
        }
        if (context.facilitating() && actions.getComponentCount() > 0) {
            overview.add(actions);
        }
    }

    private void showEnvironment(Environment environment, Div actions) {
        VmScope scope = VmScope.of(environment);
        Optional<MigrationPlan> plan = MigrationPlan.of(environment);
        overview.add(new Paragraph("In scope: " + Units.count(scope.inScope().size()) + " of "
                + Plural.grouped(scope.members().size(), "VM")
                + ". VMs that you leave out stay in the current state, but no design has capacity for them."));
        List<VmReadiness> appliances = plan.map(MigrationPlan::appliances).orElse(List.of());
        if (!appliances.isEmpty()) {
            overview.add(new Paragraph("By name and operating system, these look like VMware appliances, which "
                    + "Hyper-V does not need: "
                    + appliances.stream()
                            .map(vm -> vm.name() + " (" + vm.appliance() + ")")
                            .collect(Collectors.joining(", "))
                    + "."));
            List<String> names = appliances.stream().map(VmReadiness::name).toList();
            String counted = Plural.grouped(names.size(), "appliance");
            actions.add(action(
                    "Leave out " + counted,
                    "Left out " + counted + ".",
                    scenario -> VmScope.leaveOut(scenario, names)));
        }
        plan.ifPresent(this::showWork);
        list.show(scope, plan);
    }

    /// The button disappears once it has worked, so the focus moves to its result.
    private NativeButton action(String verb, String done, UnaryOperator<Scenario> edit) {
        return Controls.button(verb, "primary", () -> {
            status.attempt(done, () -> context.editScenario(edit));
            status.getElement().executeJs("this.focus()");
        });
    }

    private void showWork(MigrationPlan plan) {
        var tasks = new UnorderedList();
        tasks.addClassName("migration-work");
        for (MigrationTask task : plan.work()) {
            var item = new ListItem(Pieces.span("migration-task", task.title()), Controls.hint(task.detail()));
            int more = task.vms().size() - NAMES_SHOWN;
            if (!task.vms().isEmpty()) {
                item.add(new Paragraph(task.vms().stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + Units.count(more) + " more" : "")));
            }
            tasks.add(item);
        }
        work.add(Controls.section(
                "Leaving VMware", new Paragraph(plan.summary()), tasks, Controls.hint(MigrationPlan.NOTICE)));
    }
}
