package io.faultline.course.assignments;

import io.faultline.lab.RubricItem;
import java.util.List;

/// What saving a [RubricEdit] would do. It never changes the points of a score.
public sealed interface RubricPreview {

    /// The edit can be saved.
    ///
    /// @param scored how many answers to the question have a score
    /// @param flagged how many of those select one of the [#retiredItems], and will be flagged for review
    record Ready(
            RubricEdit edit,
            QuestionRubric before,
            QuestionRubric after,
            List<QuestionRubric.Rewording> rewordings,
            int scored,
            int flagged)
            implements RubricPreview {

        public Ready {
            rewordings = List.copyOf(rewordings);
        }

        /// Returns the current items that the edit changes or removes.
        public List<RubricItem> retiredItems() {
            return before.items().stream().filter(after.retired()::contains).toList();
        }

        /// Returns the items that no current item stands for.
        public List<RubricItem> addedItems() {
            return after.items().stream()
                    .filter(item ->
                            before.items().stream().noneMatch(old -> old.id().equals(item.id())))
                    .toList();
        }
    }

    /// The edit cannot be saved.
    record Refused(String why) implements RubricPreview {}
}
