package io.faultline.course.regrades;

import io.faultline.course.grades.AutomaticResult;
import io.faultline.workbench.model.AttemptId;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The published regrade whose credited and excluded checks also apply to the attempts that were submitted after it.
///
/// @param regraded the attempts that it judged
@NullMarked
public record LastingRegrade(RegradeId id, RegradePolicy policy, Set<AttemptId> regraded) {

    public AutomaticResult appliedIfLater(AttemptId attempt, AutomaticResult result) {
        return regraded.contains(attempt) ? result : policy.applied(result);
    }
}
