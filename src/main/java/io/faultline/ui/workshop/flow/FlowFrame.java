package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.router.AfterNavigationEvent;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.HasHead;
import io.faultline.ui.whatif.WhatIfPage;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.decision.DecisionStep;
import io.faultline.ui.workshop.options.OptionsStep;
import io.faultline.ui.workshop.requirements.RequirementsStep;
import io.faultline.ui.workshop.today.TodayStep;
import io.faultline.ui.workshop.whatif.AppliedChangesNotice;
import io.faultline.ui.workshop.whatif.DesignWhatIfPane;
import java.util.List;
import java.util.Optional;

/// A page that shows one step at a time, between the header with the stepper and the footer.
@StyleSheet("flow.css")
public abstract class FlowFrame extends Div implements HasHead {

    private final Div head = Pieces.div("flow-slot");
    private final Div menuItems = Pieces.div("flow-slot");
    private final Div body = Pieces.div("flow-slot");
    private final Div whatIf = Pieces.div("flow-slot");
    private final Div footerStart = Pieces.div("flow-slot");
    private final Div footerEnd = Pieces.div("flow-slot");
    private Optional<AbstractFlowState> current = Optional.empty();

    protected FlowFrame() {
        addDetachListener(_ -> current.ifPresent(AbstractFlowState::close));
    }

    @Override
    public Component head() {
        return head;
    }

    @Override
    public Component act() {
        return Pieces.div("flow-row", menuItems, new Projector("Projector mode"));
    }

    /// Returns the state that is shown; empty on an error page.
    public final Optional<FlowState> state() {
        return current.map(FlowState.class::cast);
    }

    /// Replaces the state, and stops the work for the previous one.
    protected final void open(AbstractFlowState state) {
        clear();
        current = Optional.of(state);
        addClassName("flow");
        Span outdated = Pieces.span("flow-badge isolated", "Outdated");
        Div progress = Pieces.div("flow-progress", outdated);
        progress.add(state.progress());
        Div lost = Pieces.div(
                "since flow-row",
                new Span("The selected design is no longer proposed."),
                Controls.link("Use the recommended design", () -> state.select(0)));
        head.add(new FlowHeader(state));
        addMenuItems(state);
        Div footer = Pieces.div("flow-footer", footerStart, progress, footerEnd);
        var applied = new AppliedChangesNotice(state);
        Div suspended = Pieces.div("since", new Span("This server's policy does not apply to labs and assignments."));
        state.observe(progress, () -> suspended.setVisible(state.isStandardSuspended()));
        add(suspended, lost, applied, whatIf, body, footer);
        state.observe(applied, () -> state.whatIf().map(WhatIfSelection::topic), topic -> {
            if (whatIf.getComponentCount() > 0 || topic.isPresent()) {
                getUI().ifPresent(FlowFrame::closeDialogs);
            }
            whatIf.removeAll();
            topic.ifPresent(open -> whatIf.add(new DesignWhatIfPane(state, open, applied)));
            List.of(body, footer).forEach(part -> part.setVisible(topic.isEmpty()));
        });
        state.observe(progress, () -> {
            setClassName("outdated", state.isOutdated());
            outdated.setVisible(state.isOutdated() && state.selection().isPresent());
            lost.setVisible(state.whatIf().isEmpty()
                    && state.selection().isPresent()
                    && state.findSelected().isEmpty());
        });
    }

    private void addMenuItems(FlowState state) {
        if (state.canEdit() && state.workshop().isPresent()) {
            menuItems.add(Controls.button("Workshop settings", "", () -> new ScenarioDialog(state).open()));
        }
        if (state.workshop().isEmpty() && state.services().visitor().teaches()) {
            Anchor assign = Pieces.in(new Anchor("", "Assign to a class"), "btn");
            state.observe(
                    assign,
                    () -> assign.setHref(
                            "/give?s=" + ScenarioLink.of(state.inputs().given())));
            menuItems.add(assign);
        }
    }

    /// Shows the step that a section of an address names, or else the default step.
    protected final void show(Optional<String> section, FlowStep defaultStep) {
        AbstractFlowState state = current.orElseThrow();
        clearStep();
        state.enter(section.filter(name -> FlowStep.of(name).isPresent()).orElse(defaultStep.segment()));
        FlowStep step = FlowStep.of(state.section()).orElseThrow();
        state.update();
        StepPane pane = switch (step) {
            case TODAY -> new TodayStep(state);
            case REQUIREMENTS -> new RequirementsStep(state);
            case OPTIONS -> new OptionsStep(state);
            case DECISION -> new DecisionStep(state);
        };
        step.plus(-1).ifPresent(previous -> footerStart.add(Controls.button("Back", "", () -> state.goTo(previous))));
        footerStart.add(pane.footerStart());
        footerEnd.add(pane.footerEnd());
        step.plus(1).ifPresent(next -> {
            NativeButton button = pane.nextButton();
            if (button.getText().isEmpty()) {
                button.setText("Next: " + next.title());
            }
            button.addClickListener(_ -> state.goTo(next));
            footerEnd.add(button);
        });
        body.add(pane);
        Pieces.scrollToTop(this);
    }

    /// Opens the dialog of **Try it in the simulator** again for a visitor who has left it to sign in.
    protected final void resumeSimulation(AfterNavigationEvent event) {
        if (WhatIfPage.asksForSimulation(event.getLocation())) {
            whatIf.getChildren().map(DesignWhatIfPane.class::cast).forEach(DesignWhatIfPane::simulate);
        }
    }

    /// Removes the state and everything that shows a part of it.
    protected final void clear() {
        clearStep();
        current.ifPresent(AbstractFlowState::close);
        current = Optional.empty();
        removeClassName("flow");
        head.removeAll();
        whatIf.removeAll();
        menuItems.removeAll();
        removeAll();
    }

    private void clearStep() {
        getUI().ifPresent(FlowFrame::closeDialogs);
        List.of(body, footerStart, footerEnd).forEach(Div::removeAll);
    }

    private static void closeDialogs(Component parent) {
        for (Element child : parent.getElement().getChildren().toList()) {
            if (child.getComponent().orElse(null) instanceof Dialog dialog) {
                closeDialogs(dialog);
                dialog.close();
            }
        }
    }
}
