package io.faultline.ui.workshop.today;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.environment.Environment.OmittedVm;
import io.faultline.planning.inventory.Inventory;
import io.faultline.planning.inventory.reader.RoutineNotes;
import io.faultline.planning.report.EnvironmentFindings;
import io.faultline.planning.workshop.ImportTotals;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows what was read from an inventory, what was left out and what is assumed.
final class InventoryPreview extends Div {

    private static final int MOST_LISTED = 100;

    InventoryPreview(Inventory inventory, Environment environment) {

        add(Controls.section(
                "Read",
                Controls.hint("Source: " + inventory.source().title()
                        + (inventory.files().isEmpty() ? "" : " (" + String.join(", ", inventory.files()) + ")")
                        + ", with " + Plural.grouped(inventory.vms().size(), "VM") + " in all. The workshop uses:"),
                Pieces.in(Controls.values(ImportTotals.of(environment)), "workshop-totals"),
                new NativeDetails("Hosts", hosts(environment))));
        addList("Warnings", EnvironmentFindings.importWarnings(inventory, environment));
        addList(
                "Notes on the files",
                inventory.notes().stream().filter(RoutineNotes::isRoutine).toList());
        if (!environment.omitted().isEmpty()) {
            add(omitted(environment.omitted()));
        }
        addList("Assumed", environment.assumptions());
    }

    private void addList(String title, List<String> items) {
        if (!items.isEmpty()) {
            add(Controls.section(title, Controls.list(shorten(items))));
        }
    }

    static List<String> shorten(List<String> items) {
        return items.size() <= MOST_LISTED
                ? items
                : Stream.concat(
                                items.stream().limit(MOST_LISTED),
                                Stream.of("And " + Units.count(items.size() - MOST_LISTED) + " more."))
                        .toList();
    }

    private static Div hosts(Environment environment) {
        NativeTable table = Controls.table("Host", "Memory", "Cores", "Processor", "VMs", "VM memory");
        ImportTotals.hosts(environment).stream()
                .limit(MOST_LISTED)
                .forEach(row -> Controls.addRow(table, row.toArray()));
        Div region = Tables.scrolling("Hosts", table);
        if (environment.hosts().size() > MOST_LISTED) {
            region.add(Controls.hint("The first " + MOST_LISTED + " hosts are shown."));
        }
        return region;
    }

    private static Section omitted(List<OmittedVm> omitted) {
        Section section = Controls.section("Left out");
        omitted.stream()
                .collect(Collectors.groupingBy(
                        OmittedVm::reason,
                        LinkedHashMap::new,
                        Collectors.mapping(OmittedVm::name, Collectors.toList())))
                .forEach((reason, names) -> section.add(new NativeDetails(
                        reason + ": " + Units.count(names.size()), new Paragraph(String.join(", ", shorten(names))))));
        return section;
    }
}
