package io.faultline.advisor.drools;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;

/// The technology that a finished design uses for a need. Only the review of a design has these facts, and it reviews
/// each kind of workload separately.
///
/// @param applicationReplicated whether the application also replicates its own data
public record DesignChoice(Need need, Technology technology, Workload.Kind kind, boolean applicationReplicated)
        implements Fact {

    @Override
    public String words() {
        return need.title() + ": the design uses " + technology.title();
    }
}
