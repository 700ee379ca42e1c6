package io.faultline.course.assignments;

import io.faultline.lab.RubricItem;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// The items that an instructor wants for the rubric of a question.
///
/// @param items in their order; their IDs are ignored
/// @param keepReworded whether an item of which only the text changes stays selected in existing scores
public record RubricEdit(String check, List<RubricItem> items, boolean keepReworded) {

    private static final int MAX_TEXT_LENGTH = 4_000;

    public RubricEdit {
        items = List.copyOf(items);
    }

    /// Returns why the items cannot be the rubric of a question that is worth so many points.
    public Optional<String> validate(int questionPoints) {
        if (items.size() > QuestionRubric.MAX_ITEMS) {
            return Optional.of("A rubric can have at most " + QuestionRubric.MAX_ITEMS + " items.");
        }
        if (items.stream().anyMatch(item -> item.text().isBlank() || item.text().length() > MAX_TEXT_LENGTH)) {
            return Optional.of("Each item needs a text of at most " + MAX_TEXT_LENGTH + " characters.");
        }
        if (!items.stream().map(RubricItem::points).allMatch(RubricItem::isValidPoints)) {
            return Optional.of("Each item needs 0.01 to 1000 points, with at most two decimal places.");
        }
        BigDecimal total = RubricItem.total(items);
        return total.compareTo(BigDecimal.valueOf(questionPoints)) < 0
                ? Optional.of("The items add up to " + total.toPlainString() + ", but the question is worth "
                        + questionPoints + ". Add points so that a complete answer earns the full score.")
                : Optional.empty();
    }
}
