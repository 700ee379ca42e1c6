package io.faultline.ui.workshop.summary;

import static io.faultline.ui.workshop.summary.DesignContent.section;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.advisor.Finding;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.DesignFindings;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.hardware.HostConfiguration;
import io.faultline.planning.simulation.DesignValueRow;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.answer.FindingList;
import io.faultline.ui.workshop.Controls;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the topics of [WhyDialog] that only list findings and values.
record DesignEvidence(DesignResult design, Explained rules) {

    Component risks(List<Finding> contradictions) {
        var findings = new CitedList(rules);
        DesignFindings.otherFindings(design)
                .forEach(found -> findings.addStatement(EvidenceText.finding(found), List.of(found.finding())));
        return page(
                "The rules report no risks.",
                section("Contradictory inputs", CitedList.of(contradictions, rules)),
                section("Warnings", CitedList.of(design.checks(CheckOutcome.WARNING), rules)),
                section(
                        "Does not protect against",
                        CitedList.of(design.advice().design().doesNotProtect(), rules)),
                section("Trade-offs", CitedList.of(design.advice().design().despite(), rules)),
                section("Other findings", findings));
    }

    Component sizing() {
        Map<String, String> drives = design.drivesUnlessOnArray()
                .map(_ -> design.figures().driveRows())
                .orElse(Map.of());
        var capacity = new Section(new CapacityPane(design.figures()));
        capacity.setVisible(!design.figures().sums().isEmpty());
        return page(
                "Nothing was sized. Sizing needs a design, and figures for the hosts and the VMs.",
                section(
                        "Hardware",
                        Controls.values(design.configuration()
                                .map(HostConfiguration::rows)
                                .orElse(Map.of()))),
                capacity,
                section("Capacity checks that passed", CitedList.of(design.sizing(), rules)),
                section(
                        "Drive capacity",
                        Controls.values(drives),
                        new FindingList(DesignFindings.poolFindings(design), rules)));
    }

    Component assumptions() {
        List<DesignValueRow> rows = DesignValueRow.of(design);
        var page = new Div();
        DesignValueRow.byOrigin(rows)
                .forEach((origin, values) -> page.add(group(origin, values.stream(), DesignValueRow::value)));
        page.add(
                group(
                        "Not simulated",
                        rows.stream().filter(row -> !row.omittedBecause().isEmpty()),
                        DesignValueRow::omittedBecause),
                section(
                        "Not specified",
                        new Paragraph(EvidenceText.missingValues(design)
                                .map(ScenarioField::label)
                                .collect(Collectors.joining("; ")))));
        return page;
    }

    private static Section group(String title, Stream<DesignValueRow> rows, Function<DesignValueRow, String> text) {
        return section(
                title,
                Controls.values(rows.collect(Collectors.toMap(
                        DesignValueRow::label, text, (first, second) -> first + "; " + second, LinkedHashMap::new))));
    }

    private static Component page(String ifEmpty, Section... sections) {
        return Stream.of(sections).anyMatch(Section::isVisible) ? new Div(sections) : new Paragraph(ifEmpty);
    }
}
