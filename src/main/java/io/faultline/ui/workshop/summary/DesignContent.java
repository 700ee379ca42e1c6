package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Content about one design that follows the results. Simulation results replace it only if its text changes, so
/// that the focus stays.
@StyleSheet("flow-summary.css")
final class DesignContent extends Div {

    private List<?> shownDesign = List.of();
    private int shownVersion = -1;

    DesignContent(FlowState state, IntSupplier index, Function<DesignResult, Component> render) {
        this(state, index, render, false);
    }

    private DesignContent(FlowState state, IntSupplier index, Function<DesignResult, Component> render, boolean kept) {
        addClassName("design-content");
        state.observe(this, () -> {
            getElement().setAttribute("aria-busy", String.valueOf(state.isOutdated()));
            List<?> design =
                    List.of(state.designs().map(designs -> designs.inputs().version()), index.getAsInt());
            if (design.equals(shownDesign) && state.resultVersion() == shownVersion) {
                return;
            }
            Component content = find(state, index)
                    .map(render)
                    .orElseGet(() -> new Paragraph("There is no design for the current requirements."));
            if ((!kept && !design.equals(shownDesign))
                    || !content.getElement()
                            .getTextRecursively()
                            .equals(getElement().getTextRecursively())) {
                removeAll();
                add(content);
            }
            shownDesign = design;
            shownVersion = state.resultVersion();
        });
    }

    /// Creates content without actions on the design. It also stays through an edit that leaves its text as it is.
    static DesignContent keptWhileUnchanged(
            FlowState state, IntSupplier index, Function<DesignResult, Component> render) {
        return new DesignContent(state, index, render, true);
    }

    static Optional<DesignResult> find(FlowState state, IntSupplier index) {
        return state.summary().designs().stream().skip(index.getAsInt()).findFirst();
    }

    /// Returns a titled part, which is hidden if it has no text.
    static Section section(String title, Component... content) {
        var section = new Section(content);
        section.setVisible(!section.getElement().getTextRecursively().isBlank());
        section.addComponentAsFirst(new H3(title));
        return section;
    }
}
