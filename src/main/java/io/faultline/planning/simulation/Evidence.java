package io.faultline.planning.simulation;

import io.faultline.advisor.Need;
import java.util.List;

/// The simulated runs for one need, in the order of their numbers.
public record Evidence(Need need, List<Measured> runs) {

    public Evidence {
        runs = List.copyOf(runs);
    }
}
