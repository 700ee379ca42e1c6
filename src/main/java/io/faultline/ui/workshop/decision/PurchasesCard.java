package io.faultline.ui.workshop.decision;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.planning.report.BillOfMaterials;
import io.faultline.planning.report.BillOfMaterialsText;
import io.faultline.planning.report.price.PriceKey;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.price.PriceRow;
import io.faultline.planning.report.summary.PriceTotal;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.field.FormField;
import io.faultline.ui.report.BillOfMaterialsPane;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowCard;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.price.PriceFields;
import io.faultline.ui.workshop.price.PriceListDialog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The bill of the selected design. A row stays in place while its price applies, so its field keeps the focus.
final class PurchasesCard extends Div {

    private static final int SHORT_BILL = 4;

    private record Row(NativeTableRow element, Div name, Span quantity, TextField price, Span amount) {}

    private final FlowState state;
    private final Map<PriceKey, Row> rows = new LinkedHashMap<>();
    private final NativeTable table = Controls.table("Item", "Quantity", "Unit price", "Amount");
    private final Div totals = Pieces.div("purchase-totals");
    private final Div cheaper = new Div();
    private final TextField currency;
    private BillOfMaterials bill = BillOfMaterials.EMPTY;

    PurchasesCard(FlowState state) {
        this.state = state;
        currency = PriceFields.currency(state);
        table.setClassName("flow-result");
        FlowCard card = FlowCard.titled(
                "Purchases",
                PriceListDialog.link(state),
                Controls.link("Details and download", this::openDetails),
                currency);
        card.add(table, totals, cheaper);
        add(card);
        addClassName("purchases");
        state.observe(
                this,
                () -> state.selectedDesign()
                        .map(design -> BillOfMaterials.of(
                                design, state.inputs().given().prices()))
                        .filter(current -> !current.equals(bill))
                        .ifPresent(this::show));
        state.observe(cheaper, this::showCheaper);
    }

    private void showCheaper() {
        var list =
                new PriceList(state.summary().designs(), state.inputs().given().prices());
        cheaper.removeAll();
        state.selectedDesign()
                .flatMap(list::cheaperThan)
                .ifPresent(other -> cheaper.add(StatusIcon.CONDITION.line(other.sentence())));
    }

    /// Returns whether all prices are saved, and otherwise moves the focus to the first that is not.
    boolean checkPrices() {
        var invalid = rows.values().stream()
                .map(Row::price)
                .filter(TextField::isInvalid)
                .findFirst();
        invalid.ifPresent(TextField::focus);
        invalid.ifPresent(_ -> Notification.show("Correct the price that was not saved."));
        return invalid.isEmpty();
    }

    private void show(BillOfMaterials current) {
        bill = current;
        boolean twoSites = state.selectedDesign().orElseThrow().hasSecondSite();
        List<PriceRow> lines = PriceRow.of(bill);
        List<PriceKey> keys = lines.stream().map(PriceRow::key).toList();
        List.copyOf(rows.keySet()).stream()
                .filter(key -> !keys.contains(key))
                .map(rows::remove)
                .forEach(row -> row.element().removeFromParent());
        for (int index = 0; index < lines.size(); index++) {
            PriceRow line = lines.get(index);
            Row row = rows.computeIfAbsent(line.key(), this::createRow);
            if (table.getBody().getElement().indexOfChild(row.element().getElement()) != index) {
                table.getBody().getElement().insertChild(index, row.element().getElement());
            }
            row.name().removeAll();
            row.name().add(new Span(line.name()), Pieces.span("dim", " " + line.remarks(twoSites)));
            row.name().add(Controls.hint(lines.size() <= SHORT_BILL ? line.specification() : ""));
            row.quantity().setText(line.quantity());
            row.price().setAriaLabel("Unit price: " + line.name());
            row.price()
                    .setPlaceholder(
                            line.fallbackPrice().map(FormField.writing()::shown).orElse(""));
            row.amount()
                    .setText(line.part()
                            .sum()
                            .map(BillOfMaterialsText::shortNumber)
                            .orElse("–"));
        }
        table.setVisible(!lines.isEmpty());
        currency.setVisible(!lines.isEmpty());
        setClassName("empty", lines.isEmpty());
        totals.removeAll();
        if (lines.isEmpty()) {
            totals.add(new H3(bill.reservation().isEmpty() ? "Nothing to buy" : "No purchases so far"));
            totals.add(Controls.hint(
                    bill.reservation().isEmpty() ? "This design uses the stated or assumed hardware." : ""));
        }
        if (bill.missing().isEmpty()) {
            addTotal("One-time total", bill.oneTime());
            addTotal("Recurring, per " + bill.period(), bill.recurring());
        } else {
            totals.add(Pieces.div(
                    "no-total", new Span("No total yet. "), Pieces.span("dim", BillOfMaterialsText.missing(bill))));
        }
        totals.add(Controls.hint(bill.reservation()));
    }

    private void addTotal(String label, BillOfMaterials part) {
        if (!part.items().isEmpty()) {
            String sum = part.total()
                    .map(total -> BillOfMaterialsText.shortMoney(bill, total))
                    .orElse("–");
            totals.add(new Div(
                    new Span(label + " "), Pieces.span("dim", PriceTotal.omissions(part) + " "), new Span(sum)));
        }
    }

    private Row createRow(PriceKey key) {
        var row = new Row(
                new NativeTableRow(), new Div(), new Span(), PriceFields.price(state, "Unit price", key), new Span());
        row.price().setLabel("");
        List.of(row.name(), row.quantity(), row.price(), row.amount())
                .forEach(cell -> row.element().add(new NativeTableCell(cell)));
        return row;
    }

    private void openDetails() {
        var pane = new BillOfMaterialsPane(
                bill,
                item -> PriceFields.price(
                        state, item.title() + ", per " + item.kind().unit(), PriceKey.ofKind(item)));
        state.observe(pane, () -> pane.show(bill));
        new FlowDialog("Bill of materials", pane).wide().open();
    }
}
