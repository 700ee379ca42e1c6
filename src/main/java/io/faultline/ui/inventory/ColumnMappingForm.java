package io.faultline.ui.inventory;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.select.Select;
import io.faultline.planning.inventory.reader.ColumnMapping;
import io.faultline.planning.inventory.reader.ColumnMapping.MappedColumn;
import io.faultline.planning.inventory.reader.SizeUnit;
import io.faultline.planning.inventory.reader.TablePreview;
import io.faultline.planning.inventory.reader.VmField;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Shows the first rows of a VM table, and asks which column holds each value and in which unit.
final class ColumnMappingForm extends Div {

    private static final int SAMPLE_ROWS = 5;
    private static final int SAMPLE_CHARACTERS = 60;

    private final transient Runnable changed;
    private final Paragraph instruction = new Paragraph();
    private final Div firstRows = new Div();
    private final Div fields = new Div();
    private TablePreview table;
    private final Map<VmField, Select<String>> headings = new EnumMap<>(VmField.class);
    private final Map<VmField, Select<SizeUnit>> units = new EnumMap<>(VmField.class);

    /// @param tables  to choose from, the most likely first
    /// @param changed runs when another table, column or unit is selected
    ColumnMappingForm(
            List<TablePreview> tables,
            BiConsumer<TablePreview, ColumnMapping> confirmed,
            Runnable changed,
            Runnable canceled) {
        this.changed = changed;
        table = tables.getFirst();
        addClassName("column-mapping");
        var title = new H3("Map columns");
        title.getElement().setAttribute("tabindex", "-1");
        addAttachListener(_ -> title.getElement().callJsFunction("focus"));
        fields.addClassName("mapped-columns");
        var confirm =
                new NativeButton("Import VMs", _ -> mapping().ifPresent(mapping -> confirmed.accept(table, mapping)));
        confirm.addClassNames("btn", "primary");
        var cancel = new NativeButton("Cancel", _ -> canceled.run());
        cancel.addClassName("btn");
        var buttons = new Div(confirm, cancel);
        buttons.addClassName("mapping-buttons");
        add(title);
        if (tables.size() > 1) {
            Select<TablePreview> sheet = new Select<>();
            sheet.setLabel("Sheet or array");
            sheet.setItems(tables);
            sheet.setItemLabelGenerator(TablePreview::label);
            sheet.setValue(table);
            sheet.setWidthFull();
            sheet.addValueChangeListener(event -> {
                table = event.getValue();
                showTable();
                changed.run();
            });
            add(sheet);
        }
        add(instruction, firstRows, fields, buttons);
        showTable();
    }

    private void showTable() {
        instruction.setText("Check the columns and units of " + table.label()
                + ". Each row is one VM, but rows with the same VM ID are merged.");
        firstRows.removeAll();
        firstRows.add(sample());
        fields.removeAll();
        ColumnMapping proposal = table.proposal();
        for (VmField field : VmField.values()) {
            fields.add(choice(field, proposal.columns().get(field)));
        }
    }

    private Div sample() {
        var rows = new NativeTable();
        NativeTableRow header = rows.getHead().addRow();
        table.headings().forEach(heading -> header.add(new NativeTableHeaderCell(shortened(heading))));
        for (List<String> texts : table.rows().stream().limit(SAMPLE_ROWS).toList()) {
            NativeTableRow row = rows.getBody().addRow();
            texts.forEach(text -> row.addDataCell().setText(shortened(text)));
        }
        var scroller = new Div(rows);
        scroller.addClassName("sample-rows");
        scroller.getElement()
                .setAttribute("role", "region")
                .setAttribute("aria-label", "First rows")
                .setAttribute("tabindex", "0");
        return scroller;
    }

    private static String shortened(String text) {
        return text.length() > SAMPLE_CHARACTERS ? text.substring(0, SAMPLE_CHARACTERS) + "…" : text;
    }

    private Div choice(VmField field, @Nullable MappedColumn proposed) {
        Select<String> heading = new Select<>();
        heading.setLabel(field.title());
        heading.setItems(Stream.concat(Stream.of(""), table.headings().stream()).toList());
        heading.setItemLabelGenerator(text -> text.isEmpty() ? "Not in this table" : shortened(text));
        heading.setValue(proposed == null ? "" : proposed.heading());
        headings.put(field, heading);
        heading.addValueChangeListener(_ -> changed.run());
        var choice = new Div(heading);
        if (field.hasUnit()) {
            Select<SizeUnit> unit = new Select<>();
            unit.setLabel("Unit");
            unit.setAriaLabel("Unit of " + field.title());
            unit.setItems(SizeUnit.values());
            unit.setItemLabelGenerator(one -> one.title() + (field == VmField.WRITES ? "/s" : ""));
            unit.addClassName("unit");
            units.put(field, unit);
            choice.add(unit);
            proposeUnit(field, heading, unit);
            unit.addValueChangeListener(_ -> changed.run());
            heading.addValueChangeListener(_ -> proposeUnit(field, heading, unit));
        }
        return choice;
    }

    private void proposeUnit(VmField field, Select<String> heading, Select<SizeUnit> unit) {
        MappedColumn column = heading.getValue().isEmpty() ? null : table.column(field, heading.getValue());
        unit.setEnabled(column != null);
        unit.setValue(column == null ? SizeUnit.GB : column.unit());
        heading.setHelperText(column != null && column.unitGuessed() ? "The table states no unit. Check it." : "");
    }

    /// Returns the mapping, or marks what is missing.
    private Optional<ColumnMapping> mapping() {
        Map<VmField, MappedColumn> columns = new EnumMap<>(VmField.class);
        headings.forEach((field, heading) -> {
            Select<SizeUnit> unit = units.get(field);
            if (!heading.getValue().isEmpty()) {
                columns.put(
                        field,
                        new MappedColumn(heading.getValue(), unit == null ? SizeUnit.BYTES : unit.getValue(), false));
            }
        });
        var mapping = new ColumnMapping(columns);
        Select<String> name = Objects.requireNonNull(headings.get(VmField.NAME));
        name.setErrorMessage("Select the column that names the VMs.");
        name.setInvalid(!mapping.identifiesVms());
        if (name.isInvalid()) {
            name.focus();
        }
        return Optional.of(mapping).filter(ColumnMapping::identifiesVms);
    }
}
