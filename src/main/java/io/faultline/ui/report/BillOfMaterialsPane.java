package io.faultline.ui.report;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.ui.advisor.element.Pieces;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A complete bill of materials, with specifications, notes, its download and its fallback prices.
@StyleSheet("bill-of-materials.css")
public final class BillOfMaterialsPane extends Div {

    private final Div content = new Div();
    private @Nullable BillOfMaterials shown;

    /// Shows a bill.
    ///
    /// @param fallbackField creates the field for the price of an item's kind
    public BillOfMaterialsPane(BillOfMaterials bill, Function<BillLine, Component> fallbackField) {
        addClassName("bill");
        add(content);
        show(bill);
        Map<String, Component> fields = new LinkedHashMap<>();
        bill.items().stream()
                .filter(bill::hasFallbackPrice)
                .forEach(item -> fields.computeIfAbsent(item.kind().priceKey(), _ -> fallbackField.apply(item)));
        if (!fields.isEmpty()) {
            add(
                    new H3("Fallback prices"),
                    new Paragraph(
                            "These apply to any specification that has no price of its own. Purchases shows them in gray."),
                    Pieces.div("bill-prices", fields.values().toArray(Component[]::new)));
        }
    }

    /// Redraws everything but the fields, if the bill differs.
    public void show(BillOfMaterials bill) {
        if (bill.equals(shown)) {
            return;
        }
        shown = bill;
        content.removeAll();
        if (!bill.items().isEmpty()) {
            content.add(
                    Pieces.div(
                            "bill-head",
                            new Paragraph(
                                    "A price applies to the same item in every design. Anyone you share the scenario with sees it."),
                            new SaveWorkbook(bill)),
                    ReportArticle.table(BillOfMaterialsText.table(bill), "Items to buy"));
        }
        content.add(Pieces.in(new Paragraph(BillOfMaterialsText.total(bill)), "bill-total"));
        bill.notes().forEach(note -> content.add(Pieces.in(new Paragraph(note), "dim")));
    }
}
