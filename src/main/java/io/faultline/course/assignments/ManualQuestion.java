package io.faultline.course.assignments;

import io.faultline.lab.Check;

/// A question of an assignment that is graded with a rubric.
///
/// @param stepTitle the title of the step that asks it, as the lab defines it
/// @param check as the lab defines it, with the lab's rubric
/// @param rubric the one that applies
/// @param toReview how many scores select an item that is no longer in the rubric
public record ManualQuestion(String stepTitle, Check check, QuestionRubric rubric, int toReview) {

    public boolean isEdited() {
        return !rubric.items().equals(check.rubric());
    }
}
