package io.faultline.planning.report;

import java.util.List;

/// A heading and what stands below it.
///
/// @param level 2 for a section, 3 for a subsection of the section before it
public record ReportSection(int level, String title, List<ReportBlock> blocks) {

    public ReportSection {
        blocks = List.copyOf(blocks);
    }
}
