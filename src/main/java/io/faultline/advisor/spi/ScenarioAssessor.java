package io.faultline.advisor.spi;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import java.util.List;
import java.util.Optional;

/// Assesses the scenario of a lab with the shipped rules, permitting only the purchases that its `buy` lists.
///
/// [java.util.ServiceLoader] finds the implementation, because `lint` and `simulate` run without Spring.
public interface ScenarioAssessor {
    /// The result for the cheapest design.
    ///
    /// @param unmet one entry for each need of each workload with the verdict Not met
    record Verdicts(Advice advice, List<UnmetNeed> unmet) {}

    record UnmetNeed(Need need, List<Reason> reasons) {}

    /// Why a need is not met.
    ///
    /// @param technology the one that was tried and rejected, if the reason is about one
    /// @param message the text of the statement without the name of that technology
    record Reason(Optional<Technology> technology, String message, Sentence statement) {}

    Verdicts assess(Scenario scenario);
}
