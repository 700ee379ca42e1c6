package io.faultline.ui.lab.incident;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.DescriptionList;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.grading.WrongRepairs;
import io.faultline.lab.Mode;
import io.faultline.workbench.Attempt;
import java.util.List;

/// Explains the rules of an incident. The text is the same for every cause.
public final class IncidentHelp extends Dialog {
    private static final List<List<String>> PARTS = List.of(
            List.of("Drive", "-Drive DRIVE"),
            List.of("Network cable or adapter", "-NetworkPort HOST -Adapter NIC"),
            List.of("Network switch", "-Network NETWORK"),
            List.of("Storage cable", "-StoragePath NODE"),
            List.of("Storage device", "-Volume VOLUME"),
            List.of("Power supply", "-PowerLoss HOST"),
            List.of("WAN link", "-SiteLine SITE1, SITE2"),
            List.of("Witness device", "-Witness CLUSTER"));

    public IncidentHelp(Attempt attempt) {
        addClassName("incident-help");
        setHeaderTitle("How incidents work");
        setMaxWidth("min(100%, 640px)");
        var parts = new DescriptionList();
        for (List<String> part : PARTS) {
            parts.add(
                    new DescriptionList.Term(part.getFirst()),
                    new DescriptionList.Description(new Code("Repair-Fault " + part.getLast())));
        }
        var content = new Div(
                new Paragraph(
                        "Find the cause and repair it. Any repair counts if it meets the ticket and damages nothing else. "
                                + (attempt.mode() == Mode.EXAM
                                        ? "Your work is tested only when you submit it."
                                        : "Check my fix tests a copy of the environment, as often as you like, and submits the incident when everything passes.")),
                new Paragraph(
                        "Get-Command and Get-Help list the cmdlets, and Tab completes names. To shorten a long operation, select ×10 or ×60."),
                new H3("Ask a technician"),
                new Paragraph(
                        "You need a technician only if you find that hardware has failed. Change settings with Windows cmdlets."),
                new Paragraph(WrongRepairs.rule(attempt.purpose().isGraded())),
                parts);
        if (attempt.lab().orElseThrow().hints().stream()
                .anyMatch(hint -> hint.about().isPresent())) {
            content.addComponentAtIndex(
                    2,
                    new Paragraph(
                            "If you are stuck, select Hint below the ticket. The hints say where to look, which command to run and what to notice. The last one can name the repair."));
        }
        content.getElement().setAttribute("tabindex", "0");
        add(content);
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(close);
    }
}
