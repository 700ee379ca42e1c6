package io.faultline.course.marks;

import io.faultline.account.person.Person;
import io.faultline.course.assignments.QuestionRubric;
import io.faultline.kernel.SimTime;
import io.faultline.lab.RubricItem;
import io.faultline.workbench.model.AttemptId;
import java.util.List;
import java.util.Optional;

/// All answers to one question that a person has to read, across learners. Their order is the same each time,
/// another one for each question, and that of nobody's name: whoever comes last suffers from the same tired
/// eyes nowhere else.
///
/// @param ask    the question
/// @param points what it is worth
public record MarkingQueue(String check, String ask, int points, QuestionRubric questionRubric, List<Item> items) {

    public MarkingQueue {
        items = List.copyOf(items);
    }

    /// Creates a queue whose rubric has not been edited.
    public MarkingQueue(String check, String ask, int points, List<RubricItem> rubric, List<Item> items) {
        this(check, ask, points, new QuestionRubric(rubric, List.of()), items);
    }

    /// Returns the items that a grader can select.
    public List<RubricItem> rubric() {
        return questionRubric.items();
    }

    /// Returns whether the score of an answer selects an item that is no longer in the rubric.
    public boolean needsReview(Item item) {
        return item.mark()
                .filter(mark -> questionRubric.needsReview(mark.rubric()))
                .isPresent();
    }

    /// Returns whether an answer has no score, or one that needs review.
    public boolean isPending(Item item) {
        return item.mark().isEmpty() || needsReview(item);
    }

    public long toReview() {
        return items.stream().filter(this::needsReview).count();
    }

    /// One answer.
    ///
    /// @param number  of the answer in this queue, counted from 1: its name until the release
    /// @param learner hidden until the grades are released
    /// @param at      where on the timeline it was given; the replay opens there
    public record Item(
            AttemptId attempt,
            int number,
            Optional<Person> learner,
            String answer,
            Optional<SimTime> at,
            Optional<ManualMark> mark) {}

    public long unmarked() {
        return items.stream().filter(item -> item.mark().isEmpty()).count();
    }
}
