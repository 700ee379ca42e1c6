package io.faultline.planning.whatif;

import io.faultline.planning.result.verdict.Check;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// What every topic answers. Its record adds the data for its picture.
public interface WhatIfAnswer {

    /// Returns the answer in one sentence.
    String headline();

    /// Returns one sentence with what the answer assumes.
    String assumptions();

    /// Returns how each entered quantity was read, with its unit.
    default Map<WhatIfOption, String> readings() {
        return Map.of();
    }

    /// Returns what the rules reported, the deciding rule first.
    List<Check> trace();

    /// Returns the picture as lines for a terminal, without headline, assumptions and trace.
    List<String> details();

    /// Returns the picture as data, without headline, assumptions and trace.
    ObjectNode json();

    /// Builds this case for the simulator; empty if the values are not enough or the simulator cannot express them.
    Optional<WhatIfSandbox> sandbox();
}
