package io.faultline.ui.report;

import com.vaadin.flow.component.html.Div;
import io.faultline.planning.report.Report;
import io.faultline.planning.report.VmWorkbook;
import io.faultline.ui.advisor.element.Pieces;

/// A report with the buttons that print and save it. It contains the page's H1, and a page that shows it prints
/// nothing but the report.
public final class ReportPane extends Div {

    public ReportPane(Report report) {
        addClassNames("report-pane", "paper-ground");
        Div actions = Pieces.div("report-actions", new PrintButton(), new SaveWord(report), new SaveMarkdown(report));
        if (report.details().stream().anyMatch(section -> section.title().equals("Appendix"))) {
            actions.addComponentAtIndex(1, PrintButton.withoutAppendix());
        }
        report.vmTable()
                .ifPresent(table ->
                        actions.add(new SaveWorkbook("Save VM table", "vms.xlsx", () -> VmWorkbook.write(table))));
        report.billOfMaterials().ifPresent(bill -> actions.add(new SaveWorkbook(bill)));
        add(actions, new ReportArticle(report));
    }
}
