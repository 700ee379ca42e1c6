package io.faultline.ui.advisor;

import java.util.ArrayList;
import io.faultline.assessment.AssessedDesign;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import io.faultline.advisor.Holdings;
import io.faultline.design.InfrastructureDesign;
import java.util.LinkedHashMap;
import java.util.List;
import com.vaadin.flow.component.html.ListItem;
import java.util.Locale;
import java.util.Map;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import java.util.Optional;
import io.faultline.design.Origin;
import io.faultline.advisor.ScenarioField;
import com.vaadin.flow.component.html.Section;
import io.faultline.proof.SimulationCoverage;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;

/// The sizing of a design, each of its values with its origin, and the given values that are not simulated.
final class DesignValuesPane extends Section {

    private static final List<String> COLUMNS = List.of("Value", "In this design", "Origin", "Not simulated because");

    DesignValuesPane(AssessedDesign assessed) {
        addClassName("design-values");
        add(Pieces.div("h", new H2("Sizing and design values")));
        if (!assessed.sizing().isEmpty()) {
            UnorderedList sizing = Pieces.in(new UnorderedList(), "sizing");
            assessed.sizing().forEach(check -> sizing.add(new ListItem(Verdict.MEETS.sign(), new Span(check.text()))));
            add(sizing);
        }
        NativeTable table = new NativeTable();
        table.getElement().setAttribute("aria-label", "Design values");
        table.getHead().add(new NativeTableRow(COLUMNS.stream().map(NativeTableHeaderCell::new).toArray(Component[]::new)));
        for (List<String> cells : rows(assessed.design())) {
            NativeTableRow row = new NativeTableRow(cells.stream().map(NativeTableCell::new).toArray(Component[]::new));
            row.addClassName(cells.get(2).toLowerCase(Locale.ROOT));
            table.getBody().add(row);
        }
        Div scroll = Pieces.div("scroll", table);
        scroll.getElement().setAttribute("tabindex", "0").setAttribute("role", "group").setAttribute("aria-label", "Design values");
        add(scroll);
    }

    static List<String> columns() {
        return COLUMNS;
    }

    /// Returns proposed values first, then assumed, then given ones.
    static List<List<String>> rows(InfrastructureDesign design) {
        Map<String, SimulationCoverage.Omission> omissions = new LinkedHashMap<>();
        SimulationCoverage.omissions(design).forEach(omission -> omissions.put(omission.key(), omission));
        Holdings resolved = design.values().resolved();
        List<List<String>> rows = new ArrayList<>();
        for (Origin origin : List.of(Origin.PROPOSED, Origin.ASSUMED, Origin.GIVEN)) {
            for (ScenarioField<?> field : ScenarioField.all()) {
                if (design.values().origin(field).equals(Optional.of(origin))) {
                    SimulationCoverage.Omission omission = omissions.remove(field.key());
                    String value = resolved.display(field).orElse("");
                    boolean replaced = omission != null && origin == Origin.PROPOSED;
                    rows.add(List.of(
                            field.label(),
                            replaced ? value + " (given: " + omission.value() + ")" : value,
                            VerdictText.origin(origin),
                            omission == null || replaced ? "" : omission.reason()));
                }
            }
        }
        omissions.values().forEach(omission ->
                rows.add(List.of(omission.label(), omission.value(), VerdictText.origin(Origin.GIVEN), omission.reason())));
        return rows;
    }
}
