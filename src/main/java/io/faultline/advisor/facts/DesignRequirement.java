package io.faultline.advisor.facts;

import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.advisor.figure.Figure;

/// One need of one workload, and the technology that the design uses for it.
///
/// Present for each requirement.
public record DesignRequirement(
        @Figure(value = "Workload", optional = true) String workload,
        @Figure("Workload type") Workload.Kind kind,
        @Figure("Requirement") Need need,
        @Figure("Technology") Technology technology,
        @Figure("Application replicates itself") boolean applicationReplicated)
        implements DesignFact {}
