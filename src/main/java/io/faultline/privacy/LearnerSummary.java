package io.faultline.privacy;

import io.faultline.course.classes.UndoableAction;
import java.util.List;
import java.util.Optional;

/// A learner and what is stored about them.
///
/// @param unreleased the titles of the assignments in which the learner has a result that is not released
/// @param deletion present while the learner is hidden and the deletion can be undone
public record LearnerSummary(
        String name, DataCounts counts, List<String> unreleased, Optional<UndoableAction> deletion) {}
