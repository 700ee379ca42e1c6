package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.html.Div;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowState;

/// The total on a design's card, or the main items that still lack a price.
public final class TotalLabel extends Div {

    public TotalLabel(FlowState state, DesignResult design) {
        addClassName("option-total");
        UnitPrices prices = state.inputs().given().prices();
        PriceTotal.of(design, prices)
                .ifPresentOrElse(
                        total -> add(
                                Pieces.span("option-amount", total.amount()), Pieces.span("dim", " " + total.note())),
                        () -> add(Pieces.span("dim", PriceTotal.describe(design, prices))));
    }
}
