package io.faultline.planning.whatif;

import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import java.util.List;
import java.util.Optional;

/// The options of one topic and how they are answered. Implementations are stateless.
public interface WhatIfQuestion<A extends WhatIfAnswer> {

    List<WhatIfOption> options();

    /// Returns the worked example with which the page opens.
    WhatIfValues example();

    /// Judges the values as they are. Omitted values stay unknown or take the Windows default.
    ///
    /// @throws io.faultline.source.ProblemException whose problems have an option's name as their file
    A answer(WhatIfValues values, WhatIfRules rules);

    /// Returns the values that a scenario states.
    WhatIfValues valuesOf(Scenario scenario);

    /// Returns a sentence for each part of a scenario that its values leave out.
    default List<String> omissionsOf(Scenario scenario) {
        return List.of();
    }

    /// Returns the rules for a page that was opened from a design, with what its values cannot express.
    default WhatIfRules rulesFor(DesignResult design, WhatIfRules rules) {
        return rules;
    }

    /// Returns the values of a design, including its required changes.
    WhatIfValues valuesOf(DesignResult design);

    /// Returns where the answer for a design's values differs from that design, because the page simplifies it.
    default Optional<String> deviationFrom(DesignResult design, WhatIfRules rules) {
        return Optional.empty();
    }

    /// Returns how to take the differences between two valid sets of values back to a design's scenario.
    DesignEdits changes(WhatIfValues before, WhatIfValues after);
}
