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
            CheckState state = switch (test.outcome()) {
                case PASSED -> CheckState.PASSED;
                case FAILED -> CheckState.FAILED;
                case NOT_CHECKED -> CheckState.WAITING;
            };
            String outcome = state == CheckState.WAITING ? "Not checked" : state.word();
            add(new ListItem(
                    state.glyph(),
                    new Div(new Div(test.title()), new Paragraph((outcome + ". " + test.observed()).strip()))));
        }
    }
}
