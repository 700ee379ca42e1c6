package io.faultline.planning.result.current;

import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.failure.FailureResult;
import java.util.List;
import java.util.Optional;

/// The environment as it is today: its main finding, the others, and its capacity.
///
/// @param description the hosts and storage in one line; empty if nothing is stated
/// @param findings the most serious first
/// @param unknown the topics without a finding because nothing states them
/// @param storage in lower case unless it is a product; empty if unknown
/// @param sharedStorage whether all hosts use that storage together
/// @param failure the simulated host failure that `oneDown` shows
public record EnvironmentOverview(
        String headline,
        String description,
        List<EnvironmentFinding> findings,
        List<String> unknown,
        String storage,
        boolean sharedStorage,
        boolean vsan,
        CapacitySnapshot allUp,
        CapacitySnapshot oneDown,
        Optional<FailureResult> failure,
        PolicyCompliance compliance) {}
