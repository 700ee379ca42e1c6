package io.faultline.ui.workshop.price;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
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
        add(Pieces.div("price-list", head, table, totals));
        state.observe(totals, this::refresh);
    }

    /// Returns the link that opens the list. It is hidden while no design needs anything.
    public static NativeButton link(FlowState state) {
        NativeButton link = Controls.link("Price list", () -> new PriceListDialog(state).open());
        state.observe(
                link,
                () -> link.setVisible(state.summary().designs().stream()
                        .anyMatch(design -> !design.bill().lines().isEmpty())));
        return link;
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
        Controls.addRow(table, name, fields.computeIfAbsent(row.key(), _ -> field(row)));
    }

    private TextField field(PriceRow row) {
        TextField field = PriceFields.price(state, "Unit price", row.key());
        field.setLabel("");
        field.setAriaLabel("Unit price: " + row.name());
        return field;
    }
}
