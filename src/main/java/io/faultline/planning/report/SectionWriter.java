package io.faultline.planning.report;

import io.faultline.advisor.Sentence;
import io.faultline.planning.report.ReportBlock.Bullet;
import io.faultline.planning.report.ReportBlock.TableRow;
import io.faultline.planning.result.verdict.Phrases;
import java.util.ArrayList;
import java.util.List;

/// Collects sections from top to bottom. Empty content is left out, and so is a heading without content.
final class SectionWriter {

    private record Draft(int level, String title, List<ReportBlock> blocks) {}

    private final List<Draft> drafts = new ArrayList<>();
    private final boolean full;

    /// Creates a writer for sections that are printed.
    SectionWriter() {
        this(false);
    }

    /// Creates a writer.
    ///
    /// @param full whether the sections are for [Report#fullDetails()]
    SectionWriter(boolean full) {
        this.full = full;
    }

    /// Returns whether rule IDs, lists of VMs and other reference material belong in these sections.
    boolean isFull() {
        return full;
    }

    /// Returns a statement, in the full appendix with the ID of its rule.
    String cite(Sentence sentence) {
        return full ? Phrases.cite(sentence) : sentence.text();
    }

    void section(String title) {
        drafts.add(new Draft(2, title, new ArrayList<>()));
    }

    void subsection(String title) {
        drafts.add(new Draft(3, title, new ArrayList<>()));
    }

    void add(ReportBlock block) {
        drafts.getLast().blocks().add(block);
    }

    void prose(String text) {
        if (!text.isBlank()) {
            add(new ReportBlock.Prose(text));
        }
    }

    void quote(String text) {
        if (!text.isBlank()) {
            add(new ReportBlock.Quote(text.strip()));
        }
    }

    void bullets(List<String> lines) {
        nestedBullets(lines.stream()
                .distinct()
                .map(line -> new Bullet(line, List.of()))
                .toList());
    }

    void nestedBullets(List<Bullet> items) {
        if (!items.isEmpty()) {
            add(new ReportBlock.Bullets(items));
        }
    }

    void numbered(List<String> items) {
        if (!items.isEmpty()) {
            add(new ReportBlock.Numbered(items));
        }
    }

    void table(List<String> columns, List<TableRow> rows) {
        if (!rows.isEmpty()) {
            add(new ReportBlock.Table(List.copyOf(columns), rows));
        }
    }

    List<ReportSection> finish() {
        List<ReportSection> reversed = new ArrayList<>();
        boolean hasSubsections = false;
        for (Draft draft : drafts.reversed()) {
            boolean kept = !draft.blocks().isEmpty() || (draft.level() == 2 && hasSubsections);
            if (kept) {
                reversed.add(new ReportSection(draft.level(), draft.title(), draft.blocks()));
            }
            hasSubsections = draft.level() == 3 && (kept || hasSubsections);
        }
        return reversed.reversed();
    }
}
