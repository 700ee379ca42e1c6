package io.faultline.ui.lab.text;

import io.faultline.grading.Sheet;
import io.faultline.lab.Lab;
import java.util.List;
import java.util.regex.Pattern;

/// The options of unanswered questions, which a command of a later step could give away.
record OpenChoices(List<String> options) {

    /// Includes wrong options, so that hiding a command does not reveal the answer either.
    static OpenChoices of(Lab lab, List<String> steps, Sheet sheet) {
        return new OpenChoices(lab.checks().stream()
                .filter(check -> !sheet.handedIn() && steps.contains(check.step()))
                .filter(check -> sheet.answer(check.id())
                        .filter(answer -> answer.isGiven() || answer.isLocked())
                        .isEmpty())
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
