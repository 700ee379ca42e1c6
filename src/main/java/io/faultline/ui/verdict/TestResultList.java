package io.faultline.ui.verdict;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.TestResult;
import java.util.List;

/// Lists acceptance tests with their outcomes and observations.
public final class TestResultList extends UnorderedList {
    public TestResultList(List<TestResult> tests) {
        addClassName("test-results");
        for (TestResult test : tests) {
            add(new ListItem(stateOf(test).glyph(), new Div(new Div(test.title()), new Paragraph(describe(test)))));
        }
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
        CheckState state = stateOf(test);
        return ((state == CheckState.WAITING ? "Not checked" : state.word()) + ". " + test.observed()).strip();
    }
}
