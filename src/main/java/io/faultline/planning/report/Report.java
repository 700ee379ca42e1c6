package io.faultline.planning.report;

import java.util.List;
import java.util.Optional;

/// A finished decision record. All text in it is plain text; each format escapes it as needed.
///
/// @param title   the title of the selected design
/// @param subject what the record is about, shown with the title
/// @param byline  who decided and when, in the head of a record of an earlier release; otherwise empty
/// @param summary the sections before the appendix, which are signed
/// @param vmTable present if the record is about an inventory
/// @param billOfMaterials empty in a record of an earlier release
public record Report(
        String title,
        String subject,
        String byline,
        List<ReportSection> summary,
        List<ReportSection> details,
        Optional<VmTable> vmTable,
        Optional<BillOfMaterials> billOfMaterials) {

    public Report(
            String title,
            String subject,
            String byline,
            List<ReportSection> summary,
            List<ReportSection> details,
            Optional<VmTable> vmTable) {
        this(title, subject, byline, summary, details, vmTable, Optional.empty());
    }

    public Report {
        summary = List.copyOf(summary);
        details = List.copyOf(details);
    }

    /// Omits the content, which may come from a confidential inventory.
    @Override
    public String toString() {
        return "report of " + (summary.size() + details.size()) + " sections";
    }
}
