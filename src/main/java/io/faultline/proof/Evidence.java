package io.faultline.proof;

import java.util.List;
import io.faultline.advisor.Need;

/// The simulated runs for one need, in the order of their numbers.
public record Evidence(Need need, List<Measured> runs) {

    public Evidence {
        runs = List.copyOf(runs);
    }

    public long missed() {
        return runs.stream().filter(run -> !run.withinTargets()).count();
    }
}
