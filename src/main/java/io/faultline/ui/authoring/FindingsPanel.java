package io.faultline.ui.authoring;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.dom.Element;
import io.faultline.authoring.DraftChecks;
import io.faultline.authoring.LintReport;
import io.faultline.units.Plural;
import java.util.List;
import java.util.function.Consumer;

/// The state of a draft's checks and their findings. Selecting a finding moves the cursor to it.
final class FindingsPanel extends Section {
    private final Consumer<LintReport.Item> selected;
    private final Paragraph summary = new Paragraph();
    private final Paragraph fullCheck = Controls.note("");
    private final Element progress = new Element("progress");
    private final Div lists = new Div();
    private List<List<LintReport.Item>> shown = List.of();

    FindingsPanel(Runnable startFullCheck, Consumer<LintReport.Item> selected) {
        this.selected = selected;
        addClassName("lab-findings");
        var status = new Div(summary, fullCheck);
        status.getElement().setAttribute("role", "status");
        progress.setAttribute("max", "100").setAttribute("aria-label", "Progress of the full check");
        add(Controls.box(
                "lab-pane-head", new H2("Findings"), Controls.button("Run full check", startFullCheck, "small")));
        add(status);
        getElement().appendChild(progress);
        add(lists);
    }

    void show(DraftChecks checks) {
        LintReport report = checks.report();
        long errors = report.countErrors();
        boolean checking =
                checks.quick().isPending() && checks.currentFullReport().isEmpty();
        summary.setText(
                checking
                        ? "Checking…"
                        : Plural.of(errors, "error", "errors") + ", "
                                + Plural.of(report.findings().size() - errors, "warning", "warnings"));
        summary.setClassName(checking ? "dim" : errors > 0 ? "down" : "up");
        fullCheck.setText(describeFullCheck(checks));
        var running = checks.full().filter(DraftChecks.Run::isPending);
        progress.setVisible(running.isPresent());
        running.ifPresent(run -> progress.setAttribute("value", String.valueOf(run.percent())));

        var current = List.of(report.findings(), checks.outdatedFindings());
        if (!current.equals(shown)) {
            shown = current;
            lists.removeAll();
            addList(report.findings());
            if (!checks.outdatedFindings().isEmpty()) {
                lists.add(new H3("From the full check before your latest changes"));
                addList(checks.outdatedFindings());
            }
        }
    }

    private static String describeFullCheck(DraftChecks checks) {
        if (checks.full().isEmpty()) {
            return "The full check also plays the solutions. It runs before you publish.";
        }
        return switch (checks.full().orElseThrow().state()) {
            case QUEUED -> "The full check is waiting for its turn.";
            case RUNNING -> "The full check is playing the solutions…";
            case DONE -> {
                if (checks.currentFullReport().isEmpty()) {
                    yield "The draft has changed since the last full check.";
                }
                yield checks.allowsPublishing() ? "The full check passed." : "The full check found errors.";
            }
        };
    }

    private void addList(List<LintReport.Item> findings) {
        if (!findings.isEmpty()) {
            lists.add(new UnorderedList(findings.stream().map(this::row).toArray(ListItem[]::new)));
        }
    }

    private ListItem row(LintReport.Item finding) {
        String place = finding.file().isEmpty() ? "Whole lab" : finding.file();
        var link = new NativeButton(
                finding.line() > 0 ? place + ":" + finding.line() : place, _ -> selected.accept(finding));
        link.addClassName("mono");
        var severity = new Span((finding.blocksPublishing() ? "Error " : "Warning ") + finding.code());
        severity.addClassNames("xs", finding.blocksPublishing() ? "down" : "isolated");
        var row = new ListItem(Controls.box("finding-head", link, severity), new Paragraph(finding.message()));
        row.setClassName("warning", !finding.blocksPublishing());
        if (!finding.value().isEmpty() && !finding.message().contains(finding.value())) {
            row.add(new Paragraph(new Span("Value: "), new Code(finding.value())));
        }
        if (!finding.suggestion().isEmpty()) {
            row.add(Controls.note(finding.suggestion()));
        }
        return row;
    }
}
