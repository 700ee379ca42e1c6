package io.faultline.ui.workshop.options;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.report.summary.PurchaseSummary;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.workshop.WhatIfSelection;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.policy.DesignComplianceDialog;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.apache.commons.lang3.StringUtils;

/// One property of a design. It stands on the cards if they differ in it, and otherwise once below them.
final class ComparisonRow extends Div {

    /// The properties, in the order of their rows.
    enum Topic {
        PURCHASES("To buy"),
        DRAWBACK("Drawback"),
        NOT_COVERED("Not covered"),
        CPU("Processors"),
        QUORUM("Quorum"),
        POLICY("Policy");

        private final String label;

        Topic(String label) {
            this.label = label;
        }

        /// Returns whether several designs read the same.
        boolean isShared(List<DesignResult> designs) {
            return designs.size() > 1
                    && designs.stream().map(this::text).distinct().count() == 1;
        }

        private String text(DesignResult design) {
            return switch (this) {
                case PURCHASES -> PurchaseSummary.of(design, true);
                case DRAWBACK -> design.isBuilt() ? design.drawback() : "No protection";
                case NOT_COVERED ->
                    design.notCovered().isEmpty()
                            ? "Multiple failures at once"
                            : StringUtils.capitalize(String.join(", ", design.notCovered()));
                case CPU -> design.cpuSummary().text();
                case QUORUM -> design.quorumSummary().text();
                case POLICY -> design.compliance().summary();
            };
        }

        private boolean isMissed(DesignResult design) {
            return switch (this) {
                case CPU -> design.cpuSummary().state() == VerdictState.NOT_MET;
                case QUORUM -> design.quorumSummary().state() == VerdictState.NOT_MET;
                case POLICY -> design.compliance().state() == ComplianceState.VIOLATES;
                case PURCHASES, DRAWBACK, NOT_COVERED -> false;
            };
        }

        private Optional<WhatIfTopic> page() {
            return switch (this) {
                case CPU -> Optional.of(WhatIfTopic.CPU);
                case QUORUM -> Optional.of(WhatIfTopic.QUORUM);
                case PURCHASES, DRAWBACK, NOT_COVERED, POLICY -> Optional.empty();
            };
        }
    }

    private final Topic topic;
    private final Span text = new Span();
    private final NativeButton link;

    /// Creates the row. Its link outlives updates, so that it keeps the focus.
    ///
    /// @param index of the design whose values a what-if page gets
    ComparisonRow(FlowState state, Topic topic, IntSupplier index) {
        this.topic = topic;
        link = Controls.link(
                "",
                () -> topic.page()
                        .ifPresentOrElse(
                                page -> state.openWhatIf(page, index.getAsInt()),
                                () -> new DesignComplianceDialog(state).open()));
        topic.page().ifPresent(page -> link.setTitle("What if? Opens " + page.title() + " with this design's values"));
        addClassName("comparison-row");
        add(Pieces.span("comparison-label", topic.label), new Div(text, link));
    }

    /// Shows the property of a design if the row belongs here.
    ///
    /// @param onCard whether this row is on a card, and not below them
    void show(DesignResult design, List<DesignResult> compared, boolean onCard) {
        boolean linked = topic == Topic.POLICY
                || topic.page()
                        .filter(page -> page == WhatIfTopic.CPU || WhatIfSelection.appliesTo(page, design))
                        .isPresent();
        setVisible(topic.isShared(compared) != onCard
                && (topic != Topic.POLICY || !design.compliance().rows().isEmpty()));
        text.setText(topic.text(design));
        text.setVisible(!linked);
        link.setText(topic.text(design));
        link.setVisible(linked);
        link.setClassName("down", topic.isMissed(design));
    }
}
