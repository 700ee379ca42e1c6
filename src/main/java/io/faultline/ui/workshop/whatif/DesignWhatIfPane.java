package io.faultline.ui.workshop.whatif;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.workshop.WhatIfChange;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.whatif.WhatIfPage;
import io.faultline.ui.whatif.WhatIfPages;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.flow.FlowStep;
import java.util.List;
import java.util.Optional;

/// Shows a what-if page for one design, and takes its changes back to the scenario.
public final class DesignWhatIfPane extends Div {

    private final FlowState state;
    private final WhatIfTopic topic;
    private final AppliedChangesNotice notice;
    private final WhatIfPage<?> page;

    public DesignWhatIfPane(FlowState state, WhatIfTopic topic, AppliedChangesNotice notice) {
        this.state = state;
        this.topic = topic;
        this.notice = notice;
        addClassName("flow-slot");
        NativeButton use = Controls.button("Use in this design", "", this::use);
        var host = new DesignWhatIfHost(state, List.of(use));
        page = WhatIfPages.create(topic, host);
        Div deviation = Pieces.div("since what-if-deviation");
        add(deviation, page);
        state.observe(deviation, host::findDesign, design -> {
            Optional<String> text = design.flatMap(found -> describeDeviation(found, host));
            deviation.setText(text.orElse(""));
            deviation.setVisible(text.isPresent());
        });
        // The page is attached first, so it has judged the values by the time this listener runs.
        state.observe(this, () -> use.setVisible(findChange().isPresent()));
    }

    /// Opens the dialog of **Try it in the simulator**.
    public void simulate() {
        page.simulate();
    }

    private Optional<String> describeDeviation(DesignResult design, DesignWhatIfHost host) {
        try {
            return topic.question().deviationFrom(design, host.rules());
        } catch (ProblemException _) {
            // The page names the value that it cannot take.
            return Optional.empty();
        }
    }

    /// Returns the difference from the design; empty if there is none, or if it cannot be applied now.
    private Optional<WhatIfChange> findChange() {
        if (!state.canEdit() || state.isOutdated() || !page.hasAnswer()) {
            return Optional.empty();
        }
        return state.whatIf()
                .filter(open -> open.topic() == topic)
                .flatMap(open -> state.findDesign(open.design())
                        .map(index ->
                                WhatIfChange.of(open, state.summary().designs().get(index))))
                .filter(change -> !change.isEmpty());
    }

    private void use() {
        findChange().ifPresent(change -> {
            if (change.edits().edits().isEmpty()) {
                showError(AppliedChangesNotice.describeSkipped(change));
                return;
            }
            int index = state.findDesign(change.page().design()).orElseThrow();
            if (index != state.selectedIndex()) {
                state.select(index);
            }
            state.edit(change.edits()::applyTo).ifPresentOrElse(DesignWhatIfPane::showError, () -> {
                state.goTo(FlowStep.OPTIONS);
                notice.show(change);
            });
        });
    }

    private static void showError(String message) {
        Notification.show(message, 10_000, Notification.Position.BOTTOM_CENTER);
    }
}
