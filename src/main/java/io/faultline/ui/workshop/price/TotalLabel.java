package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.UnitPrices;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.price.PriceKey;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.planning.result.DesignResult;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.units.Plural;
import java.util.Optional;

/// The total on a design's card, or what prevents it, in one line. Its link outlives updates, to keep the focus.
public final class TotalLabel extends Div {

    private static final int LONGEST_LINE = 42;

    private final Span amount = Pieces.span("option-amount", "");
    private final Span remark = Pieces.span("dim", "");
    private final NativeButton details = Controls.link("", this::openDetails);
    private String title = "";
    private String description = "";

    public TotalLabel() {
        addClassName("option-total");
        add(amount, remark, details);
    }

    public void show(DesignResult design, UnitPrices prices) {
        title = "Total: " + design.name();
        description = PriceTotal.describe(design, prices);
        Optional<PriceTotal> total = PriceTotal.of(design, prices);
        amount.setText(total.map(PriceTotal::amount).orElse(""));
        amount.setVisible(total.isPresent());
        remark.setText(total.map(known -> known.recurring().isEmpty() ? "" : "+ " + known.recurring())
                .orElse("No total."));
        details.setVisible(total.map(known -> !known.caveats().isEmpty()).orElse(true));
        BillOfMaterials bill = BillOfMaterials.of(design, prices);
        details.setText(total.isPresent() ? "Notes" : missing(bill));
        if (total.isPresent()
                && bill.toConfirm().filter(sum -> sum.signum() > 0).isPresent()) {
            nameOmittedLicenses();
        }
        details.setAriaLabel(details.getText() + ": " + design.name());
    }

    /// Names the licenses that the total leaves out, in as many words as the line has room for.
    private void nameOmittedLicenses() {
        String full = "+ second-site licenses";
        boolean fits = (amount.getText() + remark.getText() + full).length() <= LONGEST_LINE;
        details.setText(fits ? full : "+ licenses");
        if (!fits) {
            remark.setText(remark.getText().replace(" per ", "/"));
        }
    }

    private static String missing(BillOfMaterials bill) {
        long unpriced = bill.missing().stream()
                .filter(line -> bill.unitPrice(line).isEmpty())
                .map(PriceKey::of)
                .distinct()
                .count();
        return unpriced == 0 ? "Quantity unknown" : Plural.of(unpriced, "price") + " missing";
    }

    private void openDetails() {
        new FlowDialog(title, new Paragraph(description)).open();
    }
}
