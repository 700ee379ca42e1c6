package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.SITE_LINK_INTERVAL;
import static io.faultline.advisor.ScenarioField.SITE_LINK_NOTIFICATION;

import io.faultline.advisor.Piece;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Times;
import io.faultline.advisor.Workload;
import io.faultline.planning.design.replication.TargetMargin;
import io.faultline.planning.result.verdict.Change;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The Active Directory site link, which decides what the domain controllers at the second site have not yet received.
@NullMarked
public record SiteLink(CheckContext context) {
    /// Returns whether a requirement relies on a domain controller at the second site.
    public static boolean carries(Requirement requirement) {
        return requirement.group().kind() == Workload.Kind.DOMAIN_CONTROLLER
                && requirement.uses(Technology.APPLICATION_AVAILABILITY)
                && requirement.usesSecondSite();
    }

    /// Returns the replication interval in whole steps of the schedule, or the lag with change notification.
    Duration dataLoss() {
        if (context.values.isYes(SITE_LINK_NOTIFICATION)) {
            return context.limit(ProductLimit.ASYNCHRONOUS_LAG);
        }
        long steps = Math.ceilDiv(context.values.get(SITE_LINK_INTERVAL).toMillis(), step().toMillis());
        return step().multipliedBy(Math.max(1, steps));
    }

    /// Returns the name of the method, as the subject of a sentence.
    public String method() {
        return context.values.isYes(SITE_LINK_NOTIFICATION)
                ? "Active Directory replication with change notification"
                : "Active Directory replication between sites every " + Times.words(dataLoss());
    }

    /// Returns the setting that meets an RPO; none if even change notification is too slow. A longer interval than
    /// the shortest would save little traffic, and use up the margin for a cycle that fails.
    public List<Change> changesFor(Duration rpo) {
        if (rpo.compareTo(context.limit(ProductLimit.ASYNCHRONOUS_LAG)) < 0
                || context.values.isYes(SITE_LINK_NOTIFICATION)) {
            return List.of();
        }

        return List.of(
                TargetMargin.aimFor(rpo).compareTo(step()) < 0
                        ? Change.of(
                                Piece.SETTING,
                                "Enable change notification on the Active Directory site link",
                                SITE_LINK_NOTIFICATION,
                                true)
                        : Change.of(
                                Piece.SETTING,
                                "Set the Active Directory site link to replicate every " + step().toMinutes() + " min",
                                SITE_LINK_INTERVAL,
                                step()));
    }

    /// Active Directory schedules replication in multiples of its shortest interval.
    private Duration step() {
        return context.limit(ProductLimit.SITE_LINK_SHORTEST_INTERVAL);
    }
}
