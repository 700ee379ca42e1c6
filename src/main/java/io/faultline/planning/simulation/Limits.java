package io.faultline.planning.simulation;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import java.time.Duration;

/// What a fabric has to stand: how long VMs may be away, and how much they may lose.
///
/// @param part after the loss of parts
/// @param site after the loss of a site
public record Limits(Limit part, Limit site) {
    private static final Duration EVERYTHING = Duration.ofDays(36_500);

    public record Limit(Duration rto, Duration rpo) {
        boolean isKeptBy(Outcome outcome) {
            return outcome.rto().filter(away -> away.compareTo(rto) <= 0).isPresent()
                    && outcome.rpo().compareTo(rpo) <= 0;
        }
    }

    /// The same for all, and only time counts.
    public static Limits within(Duration rto) {
        Limit limit = new Limit(rto, EVERYTHING);
        return new Limits(limit, limit);
    }

    /// What was asked; where nobody said, five minutes, and an hour after the loss of a site.
    public static Limits of(Scenario scenario) {
        return new Limits(
                limit(scenario.demand(Need.UNPLANNED_HOST_FAILURE), Duration.ofMinutes(5)),
                limit(scenario.demand(Need.SITE_DISASTER), Duration.ofHours(1)));
    }

    private static Limit limit(Demand demand, Duration usual) {
        return new Limit(demand.rto().or(usual), demand.rpo().or(EVERYTHING));
    }

    public Limit of(Blow blow) {
        return blow.takesASite() ? site : part;
    }
}
