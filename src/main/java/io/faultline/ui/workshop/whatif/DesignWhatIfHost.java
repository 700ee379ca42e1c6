package io.faultline.ui.workshop.whatif;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.notification.Notification;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.ui.whatif.WhatIfHost;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.ui.workshop.WorkshopServices;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.summary.ExemptionDialog;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Keeps a page's values in the selection of the Advisor or a workshop, and judges them under its scenario's policy
/// and exceptions.
record DesignWhatIfHost(FlowState state, List<Component> actions) implements WhatIfHost {

    @Override
    public WhatIfValues values() {
        return state.whatIf().map(WhatIfSelection::values).orElse(WhatIfValues.NONE);
    }

    @Override
    public void setValues(WhatIfValues values) {
        state.setWhatIfValues(values);
    }

    @Override
    public WhatIfRules rules() {
        var rules =
                new WhatIfRules(services().advisors().current(), state.inputs().scenario());
        return state.whatIf()
                .flatMap(open ->
                        findDesign().map(design -> open.topic().question().rulesFor(design, rules)))
                .orElse(rules);
    }

    /// Returns the design from which the page was opened.
    Optional<DesignResult> findDesign() {
        return state.whatIf()
                .flatMap(open -> state.findDesign(open.design()))
                .map(index -> state.summary().designs().get(index));
    }

    @Override
    public Optional<Consumer<String>> ruleDisabler() {
        return ifEditor(rule -> new ExemptionDialog(state, rule).open());
    }

    @Override
    public Optional<Consumer<String>> ruleEnabler() {
        return ifEditor(rule -> ExemptionDialog.enable(state, rule).ifPresent(Notification::show));
    }

    @Override
    public String address() {
        return "/" + state.currentAddress();
    }

    @Override
    public WorkshopServices services() {
        return state.services();
    }

    @Override
    public void observe(Component owner, Runnable listener) {
        state.observe(owner, listener);
    }

    /// A facilitator's sandbox is deleted with the inventory from which its values come.
    @Override
    public CompletableFuture<AttemptId> openSandbox(Prepared prepared) {
        return state.context()
                .filter(WorkshopContext::facilitating)
                .map(context -> context.facilitation()
                        .openSandbox(context.id(), state.inputs().revision(), prepared))
                .orElseGet(() -> WhatIfHost.super.openSandbox(prepared));
    }

    private Optional<Consumer<String>> ifEditor(Consumer<String> action) {
        return state.canEdit() ? Optional.of(action) : Optional.empty();
    }
}
