package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.notification.Notification;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.UnitPrices.OwnLine;
import io.faultline.planning.report.price.PriceKey;
import io.faultline.planning.report.price.PriceList;
import io.faultline.planning.report.price.PriceRow;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.field.FormField;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The one price list of all designs, with a row for every item that any of them needs, and their totals.
@StyleSheet("bill-of-materials.css")
public final class PriceListDialog extends FlowDialog {

    private final FlowState state;
    private final NativeTable table = Controls.table("Item", "Unit price");
    private final Map<PriceKey, TextField> fields = new LinkedHashMap<>();
    private final Div totals = new Div();
    private List<List<String>> shownRows = List.of();

    private PriceListDialog(FlowState state) {
        super("Price list");
        this.state = state;
        Div head = Pieces.div(
                "bill-head",
                Controls.hint("A price applies to the same item in every design. Enter 0 for what costs nothing."),
                PriceFields.currency(state));
        var ownLine = new OwnLineForm(
                state,
                line -> Optional.ofNullable(fields.get(new PriceKey(line.itemKey(), true)))
                        .ifPresent(TextField::focus));
        ownLine.setVisible(state.canEdit());
        add(Pieces.div("price-list", head, table, ownLine, totals));
        state.observe(totals, this::refresh);
    }

    /// Returns the link that opens the list.
    public static NativeButton link(FlowState state) {
        return Controls.link("Price list", () -> new PriceListDialog(state).open());
    }

    private void refresh() {
        var list =
                new PriceList(state.summary().designs(), state.inputs().given().prices());
        List<PriceRow> rows = list.rows();
        List<List<String>> texts = rows.stream()
                .map(row -> List.of(row.key().name(), row.name(), list.quantities(row)))
                .toList();
        // A new price leaves the rows in place, so that the next field keeps the focus.
        if (!texts.equals(shownRows)) {
            shownRows = texts;
            fields.clear();
            table.getBody().removeAllRows();
            rows.forEach(row -> addRow(row, list.quantities(row)));
        }
        rows.forEach(row -> fields.computeIfAbsent(row.key(), _ -> field(row))
                .setPlaceholder(
                        row.fallbackPrice().map(FormField.writing()::shown).orElse("")));
        totals.removeAll();
        totals.add(new H3("Totals"), Controls.values(list.totals()));
        list.designs().stream()
                .findFirst()
                .flatMap(list::cheaperThan)
                .ifPresent(cheaper -> totals.add(StatusIcon.CONDITION.line(cheaper.sentence())));
    }

    private void addRow(PriceRow row, String quantities) {
        var name = new Div(new Span(row.name()), Controls.hint("Price " + row.unit() + ": " + quantities));
        state.inputs().given().prices().lines().stream()
                .filter(line ->
                        state.canEdit() && line.itemKey().equals(row.key().name()))
                .forEach(line -> name.addComponentAtIndex(1, removeLink(line)));
        Controls.addRow(table, name, fields.computeIfAbsent(row.key(), _ -> field(row)));
    }

    private NativeButton removeLink(OwnLine line) {
        NativeButton link = Controls.link(
                "Remove",
                () -> state.edit(scenario ->
                                scenario.withPrices(scenario.prices().withoutLine(line)))
                        .ifPresent(Notification::show));
        link.setAriaLabel("Remove: " + line.name());
        return Pieces.in(link, "remove-line");
    }

    private TextField field(PriceRow row) {
        TextField field = PriceFields.price(state, "Unit price", row.key());
        field.setLabel("");
        field.setAriaLabel("Unit price: " + row.name());
        return field;
    }
}
