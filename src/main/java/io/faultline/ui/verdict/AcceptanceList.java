package io.faultline.ui.verdict;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.TestResult;
import io.faultline.units.Plural;

/// Lists the acceptance tests, damage and violated constraints of an incident, failures first.
@StyleSheet("incident.css")
public final class AcceptanceList extends UnorderedList {

    public AcceptanceList(AcceptanceReport report) {
        addClassName("acceptance-list");
        addTests(report, TestResult.Outcome.FAILED, CheckState.FAILED, "Failed");
        report.violations().forEach(text -> addItem(CheckState.FAILED, "Constraint", text, "Violated"));
        report.damage().forEach(damage -> addItem(CheckState.FAILED, "Damage", damage.text(), "Found"));
        addTests(report, TestResult.Outcome.NOT_CHECKED, CheckState.WAITING, "Not checked");
        addTests(report, TestResult.Outcome.PASSED, CheckState.PASSED, "Passed");
    }

    /// Summarizes a finished check, as in "2 of 3 acceptance tests passed."
    public static String summarize(AcceptanceReport report) {
        long passed = report.tests().stream()
                .filter(test -> test.outcome() == TestResult.Outcome.PASSED)
                .count();
        return passed + " of " + Plural.of(report.tests().size(), "acceptance test") + " passed."
                + (report.damage().isEmpty() ? " No damage was found." : "");
    }

    private void addTests(AcceptanceReport report, TestResult.Outcome outcome, CheckState state, String label) {
        report.tests().stream()
                .filter(test -> test.outcome() == outcome)
                .forEach(test -> addItem(state, test.title(), test.observed(), label));
    }

    private void addItem(CheckState state, String title, String observed, String label) {
        var outcome = new Span(label);
        outcome.addClassName("outcome");
        var item = new ListItem(state.glyph(), new Span(title), outcome);
        item.getElement().setAttribute("data-state", state.key());
        if (!observed.isEmpty()) {
            item.add(new Paragraph(observed));
        }
        add(item);
    }
}
