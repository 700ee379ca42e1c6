package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.environment.Tiers;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.result.verdict.VmCoverage;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/// Shows beside a design's verdicts which VMs they leave out and what VM names suggest, and offers a group for them.
public final class CoverageNotes {
    private CoverageNotes() {}

    /// Returns one line for the unprotected VMs and one for the questions; none if there are neither.
    public static List<Component> lines(FlowState state, DesignResult design, IntSupplier index) {
        VmCoverage coverage = design.coverage();
        List<Component> lines = new ArrayList<>();
        if (!coverage.unprotected().isEmpty()) {
            lines.add(new Div(
                    Pieces.span("subject isolated", "Not protected: " + coverage.briefNames() + ". "),
                    Controls.link("What to do", () -> open(state, index))));
        }
        if (!coverage.questions().isEmpty()) {
            int more = coverage.questions().size() - 1;
            lines.add(StatusIcon.UNCHECKED.line(
                    new Span(coverage.questions().getFirst().check().summary() + " "),
                    Controls.link(
                            more == 0 ? "Review" : "Review with " + Plural.of(more, "more question"),
                            () -> open(state, index))));
        }
        return lines;
    }

    private static void open(FlowState state, IntSupplier index) {
        var status = new ActionStatus();
        status.getElement().setAttribute("tabindex", "-1");
        new FlowDialog(
                        "VMs to review",
                        new DesignContent(state, index, design -> details(state, design, status)),
                        status)
                .open();
    }

    private static Component details(FlowState state, DesignResult design, ActionStatus status) {
        VmCoverage coverage = design.coverage();
        if (coverage.entries().isEmpty()) {
            return StatusIcon.MET.line("No VMs remain to review.");
        }
        return new Div(
                section("Not protected", coverage.unprotected(), StatusIcon.FAILED, state, status),
                section("Questions from VM names", coverage.questions(), StatusIcon.UNCHECKED, state, status),
                Controls.hint("The advisor chooses a technology for each group, and applies the rules for its type."));
    }

    private static Component section(
            String title,
            List<? extends VmCoverage.Entry> entries,
            StatusIcon icon,
            FlowState state,
            ActionStatus status) {
        return DesignContent.section(
                title,
                entries.stream()
                        .map(entry -> icon.line(describe(entry, state, status)))
                        .toArray(Component[]::new));
    }

    private static Component describe(VmCoverage.Entry entry, FlowState state, ActionStatus status) {
        Div content = Pieces.div("coverage-entry", new Div(entry.check().text()));
        if (!Phrases.shortList(entry.names()).equals(Phrases.list(entry.names()))) {
            content.add(new NativeDetails(
                    "All " + Plural.grouped(entry.names().size(), "VM"),
                    new Paragraph(String.join(", ", entry.names()))));
        }
        if (state.canEdit()) {
            NativeButton create = Controls.link(
                    "Create the group “" + entry.groupName() + "”", () -> createGroup(entry, state, status));
            content.add(create);
        }
        return content;
    }

    /// The result takes the focus, because the button disappears with its entry.
    private static void createGroup(VmCoverage.Entry entry, FlowState state, ActionStatus status) {
        state.edit(scenario ->
                        Tiers.separate(scenario, entry.workload(), entry.groupName(), entry.kind(), entry.names()))
                .ifPresentOrElse(
                        status::fail,
                        () -> status.show(
                                "Moved " + Plural.grouped(entry.names().size(), "VM") + " to a group of their own."));
        status.getElement().callJsFunction("focus");
    }
}
