package io.faultline.course.grades;

/// What a learner may see of their own attempt.
public sealed interface MyGrade {

    /// @param whole what people gave is in it, and not the machine's judgement alone
    record Seen(AttemptGrade grade, boolean whole) implements MyGrade {}

    record NotYet(String why) implements MyGrade {}
}
