package io.faultline.ui.lab.text;

import io.faultline.lab.Step;
import io.faultline.workbench.view.LearnerView;
import java.util.List;
import java.util.regex.Pattern;

/// The options of unanswered questions, which a command of a later step could give away.
record OpenChoices(List<String> options) {

    /// Includes wrong options, so that hiding a command does not reveal the answer either.
    static OpenChoices of(LearnerView view, List<Step> steps) {
        return new OpenChoices(steps.stream()
                .flatMap(step -> view.lab().checksOf(step).stream())
                .filter(check ->
                        !view.isSubmitted() && view.check(check.id()).progress().isUnanswered())
                .flatMap(check -> check.question().stream())
                .filter(question -> !question.isPrediction())
                .flatMap(question -> question.options().stream())
                .map(option -> option.text())
                .toList());
    }

    boolean areNamedIn(String command) {
        return options.stream()
                .filter(command::contains)
                .anyMatch(option -> Pattern.compile("(?<!\\w)" + Pattern.quote(option) + "(?!\\w)")
                        .matcher(command)
                        .find());
    }
}
