package io.faultline.ui.verdict;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.AcceptanceReport;
import io.faultline.grading.TestResult;
import io.faultline.units.Plural;
import java.util.List;
import java.util.stream.Stream;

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
            case FAILED -> test.points() > 0 ? CheckState.PARTLY : CheckState.FAILED;
            case NOT_CHECKED -> CheckState.WAITING;
        };
    }

    /// Returns the state of a task with these tests.
    public static CheckState stateOf(List<TestResult> tests) {
        CheckState state =
                CheckState.combine(tests.stream().map(AcceptanceList::stateOf).toList());
        return state == CheckState.FAILED && tests.stream().anyMatch(test -> test.points() > 0)
                ? CheckState.PARTLY
                : state;
    }

    /// Returns the paragraphs that describe the tests of a task: the observations, and the points of partial credit.
    public static List<String> describe(List<TestResult> tests) {
        int possible = tests.stream().mapToInt(TestResult::possible).sum();
        if (possible == 0) {
            return tests.stream()
                    .map(test -> (labelOf(test) + ". " + test.observed()).strip())
                    .distinct()
                    .toList();
        }
        CheckState state = stateOf(tests);
        int earned = tests.stream().mapToInt(TestResult::points).sum();
        String label = state == CheckState.WAITING ? "Not checked" : state.word();
        return Stream.concat(
                        Stream.of(label + ": " + earned + " of " + Plural.of(possible, "point") + "."),
                        tests.stream()
                                .filter(test -> state == CheckState.PASSED || !test.hasPassed())
                                .map(TestResult::observed)
                                .filter(text -> !text.isEmpty()))
                .distinct()
                .toList();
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
