package io.faultline.ui.lab.replica;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.state.FabricState;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.lab.actions.Action;
import io.faultline.ui.lab.forms.WizardDialog;
import io.faultline.ui.lab.menus.Doer;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.wizards.RecoveryPlanWizard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Recovery plans: their steps, and a button where one waits for a person.
final class PlanCards extends Div {
    private final Bench bench;
    private final Doer doer;
    private final NativeButton make = new NativeButton("New recovery plan…", click -> make());
    private @Nullable Glance last;
    private @Nullable List<PlanView> shown;

    PlanCards(Bench bench) {
        this.bench = bench;
        this.doer = new Doer(bench);
        addClassName("plans");
        make.addClassNames("btn", "small");
    }

    void show(Glance glance) {
        last = glance;
        FabricState state = glance.view().state();
        List<PlanView> now = PlanView.all(state);
        make.setVisible(
                !bench.isReadOnly() && !RecoveryPlanWizard.candidates(state).isEmpty());
        if (now.equals(shown)) {
            return;
        }
        List<PlanView> before = shown == null ? List.of() : shown;
        shown = now;
        removeAll();
        for (PlanView plan : now) {
            Section card = card(plan);
            add(card);
            if (isRunning(plan) && before.stream().noneMatch(old -> old.name().equals(plan.name()) && isRunning(old))) {
                // The plans are below the sites, where a job that starts would go unnoticed.
                card.getElement().executeJs("requestAnimationFrame(() => this.scrollIntoView({block: 'nearest'}))");
            }
        }
        add(make);
    }

    private static boolean isRunning(PlanView plan) {
        return plan.rows().stream().anyMatch(row -> row.state() == PlanView.State.NEXT);
    }

    private void make() {
        Glance glance = last;
        if (glance != null) {
            new WizardDialog(
                            bench,
                            glance,
                            RecoveryPlanWizard.create(glance.view().state()))
                    .open();
        }
    }

    private Section card(PlanView plan) {
        Section card = new Section();
        card.addClassNames("failover", "plan");
        card.getElement().setAttribute("aria-label", "Recovery plan " + plan.name());
        Span state = new Span(plan.state());
        state.addClassName("plan-state");
        state.getElement().setAttribute("role", "status");
        Span gap = new Span();
        gap.addClassName("grow");
        Header header = new Header(new H3("Recovery plan " + plan.name()), state, gap);
        if (!bench.isReadOnly()) {
            for (Action action : plan.actions()) {
                header.add(button(action, action == plan.actions().getFirst()));
            }
        }
        OrderedList steps = new OrderedList();
        steps.addClassName("plan-steps");
        for (int i = 0; i < plan.rows().size(); i++) {
            steps.add(item(i + 1, plan.rows().get(i)));
        }
        card.add(header, steps);
        if (!plan.after().isEmpty()) {
            card.add(new Paragraph(String.join(" ", plan.after())));
        }
        return card;
    }

    private NativeButton button(Action action, boolean first) {
        NativeButton button = new NativeButton(action.words(), click -> {
            Glance glance = last;
            if (glance != null) {
                doer.begin(action, glance);
            }
        });
        button.addClassNames("btn", "small");
        button.setClassName("primary", first && action.isPossible());
        button.setEnabled(action.isPossible());
        button.setTitle(
                action.isPossible() && last != null
                        ? Doer.line(action, last)
                        : "Unavailable: " + action.unless() + ".");
        return button;
    }

    private static ListItem item(int number, PlanView.Row row) {
        boolean done = row.state() == PlanView.State.DONE;
        Span at = done ? new Span(new Glyph(Mark.DONE)) : new Span(Integer.toString(number));
        at.addClassName("failover-number");
        Span title = new Span(row.title());
        title.addClassName("failover-title");
        Span vms = new Span(row.vms());
        vms.addClassNames("xs", "dim");
        Span took = new Span(row.took());
        took.addClassNames("xs", "num");
        ListItem item = new ListItem(at, title, vms, took);
        item.addClassName(row.state().css());
        if (row.state() == PlanView.State.NEXT) {
            item.getElement().setAttribute("aria-current", "step");
        }
        return item;
    }
}
