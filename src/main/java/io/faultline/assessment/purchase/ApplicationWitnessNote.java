package io.faultline.assessment.purchase;

import io.faultline.advisor.Need;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Workload;
import io.faultline.assessment.check.CheckContext;
import io.faultline.assessment.check.RecoveryEstimator;
import io.faultline.design.InfrastructureDesign;
import io.faultline.result.bill.PurchaseNote;
import io.faultline.result.verdict.RecoveryEstimate.Phase;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Asks for the witness of each application whose RTO counts on an automatic failover to the second site.
@NullMarked
final class ApplicationWitnessNote {
    private ApplicationWitnessNote() {}

    static Optional<PurchaseNote> of(InfrastructureDesign design) {
        if (!design.technologies().contains(Technology.APPLICATION_AVAILABILITY)) {
            return Optional.empty();
        }
        var context = new CheckContext(design, ProductLimits.shipped());
        var estimator = new RecoveryEstimator(context);
        boolean automatic = context.any(requirement -> requirement.need() == Need.SITE_DISASTER
                && requirement.uses(Technology.APPLICATION_AVAILABILITY)
                && requirement.group().kind() != Workload.Kind.WEB
                && requirement.group().kind() != Workload.Kind.DOMAIN_CONTROLLER
                && estimator.estimate(requirement).phases().stream()
                        .noneMatch(part -> part.phase() == Phase.FAILOVER_DECISION));
        return automatic
                ? Optional.of(new PurchaseNote(
                        PurchaseNote.Kind.EQUIPMENT,
                        "Put the application's witness in a third location.",
                        "Give each application cluster that spans the sites its own witness in a third location. "
                                + "Without it, a site failover is manual and takes longer than shown."))
                : Optional.empty();
    }
}
