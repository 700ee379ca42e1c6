package io.faultline.planning.search;

import static io.faultline.advisor.ScenarioField.COPIED_DISKS;

import io.faultline.advisor.Advice;
import io.faultline.advisor.Need;
import io.faultline.advisor.Option;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.assessment.check.RemediableCheck;
import io.faultline.planning.assessment.check.Requirement;
import io.faultline.planning.assessment.check.RequirementResult;
import io.faultline.planning.assessment.purchase.PurchaseOrder;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.result.DesignAim;
import io.faultline.planning.result.bill.BillLine;
import io.faultline.planning.result.verdict.VerdictState;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The figures by which plans are compared.
///
/// @param exposure   the cost class of the purchases if every open question has the expensive answer; keeps a
///                   design from winning merely because little is known about it
/// @param preference how the rules rank its technologies; lower is better
record PlanRank(
        long unmet,
        int exposure,
        List<BillLine> purchases,
        long unknown,
        int preference,
        long rpoSeconds,
        long manualRecoveries,
        long rtoSeconds) {

    /// In the order of preference among equally good answers.
    private static final List<Technology> TECHNOLOGIES = List.of(Technology.values());

    private static final Comparator<DesignPlan> CHEAPEST = Comparator.comparing(
                    DesignPlan::rank,
                    Comparator.comparingInt(PlanRank::exposure)
                            .thenComparing(PlanRank::purchases, PurchaseOrder.CHEAPEST_FIRST)
                            .thenComparingLong(PlanRank::unknown)
                            .thenComparingLong(PlanRank::manualRecoveries)
                            .thenComparingInt(PlanRank::preference))
            .thenComparingInt(plan -> plan.cost().sum())
            .thenComparingInt(plan -> plan.changes().size());

    /// Ranks a plan as if it needed these purchases.
    static PlanRank of(DesignPlan plan, Advice advice, List<BillLine> purchases) {
        int exposure = PurchaseOrder.costClass(purchases);
        int preference = 0;
        long rpo = 0;
        long rto = 0;
        long manual = 0;
        Map<Technology, Option> options = new EnumMap<>(Technology.class);
        Stream.concat(advice.options().stream(), advice.further().stream())
                .forEach(option -> options.put(option.technology(), option));
        for (RequirementResult result : plan.results()) {
            Requirement requirement = result.requirement();
            for (RemediableCheck open :
                    result.all().filter(check -> check.is(CheckOutcome.OPEN)).toList()) {
                exposure = Math.max(
                        exposure, open.piece() == Piece.OTHER ? 0 : open.piece().cost());
            }
            Option option = options.get(requirement.technology());
            boolean doubted = option == null || !option.meets(requirement.need());
            preference += (isOwnReplication(requirement) ? 0 : rank(requirement.technology()))
                    + (doubted ? TECHNOLOGIES.size() : 0);
            rpo += result.estimate().rpo().toSeconds();
            manual += result.estimate().isManual() ? 1 : 0;
            rto += result.estimate().rto().toSeconds();
        }
        return new PlanRank(
                plan.unmet(), exposure, purchases, plan.count(VerdictState.UNKNOWN), preference, rpo, manual, rto);
    }

    /// A campus cluster needs no replication, so it comes before a stretch cluster.
    private static int rank(Technology technology) {
        return technology == Technology.CAMPUS_CLUSTER
                ? TECHNOLOGIES.indexOf(Technology.STRETCHED_CLUSTER) - 1
                : TECHNOLOGIES.indexOf(technology);
    }

    /// Microsoft recommends that Exchange and Active Directory replicate by their own means.
    private static boolean isOwnReplication(Requirement requirement) {
        Workload.Kind kind = requirement.group().kind();
        return requirement.uses(Technology.APPLICATION_AVAILABILITY)
                && requirement.need() == Need.SITE_DISASTER
                && (kind == Workload.Kind.EXCHANGE || kind == Workload.Kind.DOMAIN_CONTROLLER);
    }

    /// Replacing the volume replication that exists is a change too, although it needs no purchase.
    private static boolean abandonsVolumeReplication(InfrastructureDesign design) {
        return design.values().given().told(COPIED_DISKS) == Told.YES
                && !design.technologies().contains(Technology.STORAGE_REPLICA)
                && (!design.topology().stretched() || design.topology().campus());
    }

    /// Every aim first meets as many requirements as possible.
    static Comparator<DesignPlan> orderFor(DesignAim aim) {
        Comparator<DesignPlan> order = Comparator.comparingLong(plan -> plan.rank().unmet);
        if (aim == DesignAim.BEST_RECOVERY) {
            order = order.thenComparingLong(plan -> plan.rank().rpoSeconds)
                    .thenComparingLong(plan -> plan.rank().manualRecoveries)
                    .thenComparingLong(plan -> plan.rank().rtoSeconds);
        } else if (aim == DesignAim.LEAST_CHANGE) {
            order = order.thenComparingLong(plan -> plan.changes().stream()
                            .filter(change -> !change.piece().isFree())
                            .count())
                    .thenComparing(plan -> abandonsVolumeReplication(plan.design()))
                    .thenComparing(plan -> !plan.changes().isEmpty());
        }
        return order.thenComparing(CHEAPEST);
    }
}
