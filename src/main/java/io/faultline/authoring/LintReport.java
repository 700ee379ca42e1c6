package io.faultline.authoring;

import io.faultline.lab.Mode;
import java.util.List;

/// The findings of one check of a draft.
///
/// @param modes the modes in which the lab can be previewed; none if it cannot be opened
public record LintReport(List<Item> findings, List<Mode> modes) {
    static final LintReport EMPTY = new LintReport(List.of(), List.of());

    /// One finding.
    ///
    /// @param file the path in the draft, which need not exist; empty if it is about the lab as a whole
    /// @param line from 1; 0 if it is about the whole file
    /// @param played whether only a full check finds it
    public record Item(
            String code, String file, int line, String value, String message, String suggestion, boolean played) {
        public boolean blocksPublishing() {
            return !code.startsWith("W");
        }
    }

    public LintReport {
        findings = List.copyOf(findings);
        modes = List.copyOf(modes);
    }

    /// Returns the report of a check that did not finish.
    static LintReport stopped(String message, String suggestion) {
        return new LintReport(List.of(new Item("L099", "", 0, "", message, suggestion, false)), List.of());
    }

    public long countErrors() {
        return findings.stream().filter(Item::blocksPublishing).count();
    }
}
