package io.faultline.advisor.facts;

import io.faultline.advisor.Told;
import io.faultline.advisor.figure.Figure;

/// The votes of the cluster, and those that remain after a failure.
///
/// Present with a cluster.
public record QuorumVotes(
        @Figure(value = "Voting nodes", optional = true) int voters,
        @Figure(value = "Witness", optional = true) String witness,
        @Figure("Witness configured") Told hasWitness,
        @Figure("Witness in a separate location") Told witnessApart,
        @Figure("Total votes") int totalVotes,
        @Figure("Votes required") int requiredVotes,
        @Figure("Votes after a node failure") int votesAfterNodeFailure,
        @Figure("Votes after the larger site fails") int votesAfterSiteFailure,
        @Figure("Simultaneous node failures tolerated") int simultaneousFailures,
        @Figure("Successive node failures tolerated") int successiveFailures,
        @Figure("Protects against a site failure") boolean protectsSite,
        @Figure(value = "Voters", traced = false) String members,
        @Figure(value = "Tolerance", traced = false) String tolerance)
        implements DesignFact {}
