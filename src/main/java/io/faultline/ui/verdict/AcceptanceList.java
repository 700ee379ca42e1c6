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
        addTests(report, TestResult.Outcome.FAILED);
        report.violations().forEach(text -> addItem(CheckState.FAILED, "Constraint", text, "Violated"));
        report.damage().forEach(damage -> addItem(CheckState.FAILED, "Damage", damage.text(), "Found"));
        addTests(report, TestResult.Outcome.NOT_CHECKED);
        addTests(report, TestResult.Outcome.PASSED);
    }

    /// Summarizes a finished check, as in "2 of 3 acceptance tests passed."
    public static String summarize(AcceptanceReport report) {
        long passed = report.tests().stream()
                .filter(test -> test.outcome() == TestResult.Outcome.PASSED)
                .count();
        return passed + " of " + Plural.of(report.tests().size(), "acceptance test") + " passed."
                + (report.damage().isEmpty() ? " No damage was found." : "");
    }

    public static CheckState stateOf(TestResult test) {
        return switch (test.outcome()) {
            case PASSED -> CheckState.PASSED;
            case FAILED -> CheckState.FAILED;
            case NOT_CHECKED -> CheckState.WAITING;
        };
    }

    /// Returns the outcome in words, followed by the observation.
    public static String describe(TestResult test) {
        return (labelOf(test) + ". " + test.observed()).strip();
    }

    private static String labelOf(TestResult test) {
        return test.outcome() == TestResult.Outcome.NOT_CHECKED
                ? "Not checked"
                : stateOf(test).word();
    }

    private void addTests(AcceptanceReport report, TestResult.Outcome outcome) {
        report.tests().stream()
                .filter(test -> test.outcome() == outcome)
                .forEach(test -> addItem(stateOf(test), test.title(), test.observed(), labelOf(test)));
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
