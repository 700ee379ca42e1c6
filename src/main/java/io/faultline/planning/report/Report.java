package io.faultline.planning.report;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A finished decision record. All text in it is plain text; each format escapes it as needed.
///
/// @param title   the title of the selected design
/// @param subject what the record is about, shown with the title
/// @param byline  who decided and when, in the head of a record of an earlier release; otherwise empty
/// @param summary the sections before the appendix, which are signed
/// @param details the appendix as it is shown and printed
/// @param fullDetails replaces `details` in Markdown and text, and adds rule IDs, lists of VMs, sources and the
///     scenario file; empty in a record of an earlier release, whose `details` have all that
/// @param vmTable present if the record is about an inventory
/// @param billOfMaterials empty in a record of an earlier release
public record Report(
        String title,
        String subject,
        String byline,
        List<ReportSection> summary,
        List<ReportSection> details,
        List<ReportSection> fullDetails,
        Optional<VmTable> vmTable,
        Optional<BillOfMaterials> billOfMaterials) {
    /// The risks, the basis and the approval.
    private static final int CLOSING_SECTIONS = 3;

    public Report(
            String title,
            String subject,
            String byline,
            List<ReportSection> summary,
            List<ReportSection> details,
            Optional<VmTable> vmTable) {
        this(title, subject, byline, summary, details, List.of(), vmTable, Optional.empty());
    }

    public Report {
        summary = List.copyOf(summary);
        details = List.copyOf(details);
        fullDetails = List.copyOf(fullDetails);
    }

    /// Returns the sections that Markdown and text have.
    public List<ReportSection> allSections() {
        return Stream.concat(summary.stream(), (fullDetails.isEmpty() ? details : fullDetails).stream())
                .toList();
    }

    /// Returns the last sections of the summary, which stay on one page so that the signatures never stand alone.
    public List<ReportSection> closing() {
        return summary.subList(Math.max(0, summary.size() - CLOSING_SECTIONS), summary.size());
    }

    /// Returns the record with only what is shown and printed.
    public Report asPrinted() {
        return new Report(title, subject, byline, summary, details, List.of(), vmTable, billOfMaterials);
    }

    /// Omits the content, which may come from a confidential inventory.
    @Override
    public String toString() {
        return "report of " + (summary.size() + details.size()) + " sections";
    }
}
