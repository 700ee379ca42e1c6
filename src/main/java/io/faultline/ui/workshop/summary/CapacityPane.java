package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.DesignSizing;
import io.faultline.planning.result.hardware.StorageChain;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.Optional;
import java.util.function.Function;

/// The memory sum and the storage chains of a design, as its record prints them.
public final class CapacityPane extends Div {

    CapacityPane(DesignSizing figures) {
        addClassName("capacity-pane");
        figures.memoryText().ifPresent(text -> add(DesignContent.section("Memory", new Paragraph(text))));
        for (StorageChain chain : figures.storage()) {
            NativeTable table = Controls.table(StorageChain.COLUMNS.toArray(String[]::new));
            chain.rows().forEach(row -> Controls.addRow(table, row.toArray()));
            add(DesignContent.section(chain.title(), table, Controls.hint(chain.note())));
        }
        if (!figures.storage().isEmpty()) {
            add(Controls.hint(StorageChain.UNITS));
        }
    }

    /// Returns a link to the pane of the selected design, which is hidden while the design has no such figures.
    ///
    /// @param label returns the text of the link
    public static NativeButton link(FlowState state, Function<DesignSizing, String> label) {
        NativeButton link = Controls.link("", () -> {
            var content = new Div();
            state.observe(content, () -> figures(state), current -> {
                content.removeAll();
                current.map(CapacityPane::new).ifPresent(content::add);
            });
            new FlowDialog("Memory and storage", content).open();
        });
        state.observe(link, () -> figures(state), current -> {
            link.setVisible(current.isPresent());
            link.setText(current.map(label).orElse(""));
        });
        return link;
    }

    private static Optional<DesignSizing> figures(FlowState state) {
        return state.selectedDesign()
                .map(DesignResult::figures)
                .filter(figures -> !figures.sums().isEmpty());
    }
}
