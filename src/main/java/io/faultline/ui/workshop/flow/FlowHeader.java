package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.planning.workshop.Workshop;
import io.faultline.ui.advisor.answer.ShareButton;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.manual.link.ManualLink;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.whatif.DesignWhatIfTabs;
import java.util.Optional;
import java.util.stream.Stream;

/// The name, the stepper and the actions in the top bar. Menu shows the application's navigation below them.
final class FlowHeader extends Div {

    FlowHeader(AbstractFlowState state) {
        addClassName("flow-header");
        Runnable settings = () -> new ScenarioDialog(state).open();
        HtmlContainer name = state.canEdit() ? new NativeButton("", _ -> settings.run()) : new Span();
        name.addClassName("flow-name");
        var stepper = new Nav();
        stepper.setAriaLabel("Steps");
        Stream.of(FlowStep.values()).forEach(step -> stepper.add(link(state, step)));
        Div actions = Pieces.div("flow-row");

        if (state.workshop().isEmpty()) {
            actions.add(new ShareButton("scenario", state::currentAddress));
        } else if (state.canEdit()) {
            actions.add(savedStatus());
        } else {
            state.workshop()
                    .flatMap(Workshop::self)
                    .ifPresent(self -> actions.add(Pieces.span("flow-viewer", self.name())));
        }
        if (state.canEdit()) {
            NativeButton file = Controls.button("File", "", () -> new FileMenu(state).open());
            file.getElement().setAttribute("aria-haspopup", "dialog");
            state.observe(this, () -> file.setVisible(state.whatIf().isEmpty()));
            actions.add(file);
        }
        var manual = new ManualLink();
        actions.add(
                Controls.button(state.canEdit() ? "Invite" : "People", "", state::invite),
                manual,
                new FlowMenuButton());
        var tabs = new DesignWhatIfTabs(state);
        Span design = Pieces.span("flow-name", "");
        add(name, design, stepper, tabs, actions);
        state.observe(this, () -> {
            Optional<WhatIfSelection> whatIf = state.whatIf();
            Stream.of(name, stepper).forEach(part -> part.setVisible(whatIf.isEmpty()));
            Stream.of(design, tabs).forEach(part -> part.setVisible(whatIf.isPresent()));
            design.setText(DesignWhatIfTabs.designName(state));
            whatIf.map(open -> "what-if#" + open.topic().manualAnchor())
                    .or(() -> FlowStep.of(state.section()).map(FlowStep::manualSection))
                    .ifPresent(manual::setSection);
            name.setText(state.name().isEmpty() ? "New scenario" : state.name());
            if (state.inputs().clusters().size() > 1) {
                name.add(Pieces.span("dim", " · " + state.inputs().cluster()));
            }
        });
    }

    private static Anchor link(AbstractFlowState state, FlowStep step) {
        Span number = Pieces.span("flow-number", String.valueOf(step.number()));
        number.getElement().setAttribute("aria-hidden", "true");
        var link = new Anchor("", number, new Span(step.title()));
        state.observe(link, () -> {
            int current = FlowStep.of(state.section()).map(FlowStep::number).orElse(0);
            link.setHref("/" + state.address(step));
            link.setClassName("is-done", step.number() < current && state.hasVisited(step));
            link.getElement().setAttribute("aria-current", step.number() == current ? "step" : "false");
        });
        return link;
    }

    /// Every valid change is stored at once. The style sheet shows the second text while a field is invalid.
    private static Div savedStatus() {
        return new Div(
                Pieces.div("flow-saved flow-line", Pieces.span("flow-icon flow-icon-met", ""), new Span("Saved")),
                Pieces.span("flow-unsaved down", "Not saved"));
    }
}
