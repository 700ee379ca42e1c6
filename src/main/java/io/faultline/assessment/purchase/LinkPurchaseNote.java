package io.faultline.assessment.purchase;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.ProductLimits;
import io.faultline.advisor.ScenarioField;
import io.faultline.assessment.check.CheckContext;
import io.faultline.assessment.check.ReplicationLink;
import io.faultline.design.DesignLink;
import io.faultline.design.InfrastructureDesign;
import io.faultline.design.ReplicaTarget;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Explains the speed of a link on the bill.
@NullMarked
final class LinkPurchaseNote {
    private LinkPurchaseNote() {}

    static String of(InfrastructureDesign design, DesignLink ordered) {
        boolean grows = design.values().count(ScenarioField.GROWTH_PERCENT) > 0;
        return "Upload speed" + (grows ? " with growth" : "") + ", rounded up to a speed that is commonly sold."
                + (grows ? demand(design, ordered) : "");
    }

    private static String demand(InfrastructureDesign design, DesignLink ordered) {
        var context = new CheckContext(design, ProductLimits.shipped());
        return Stream.of(ReplicaTarget.SECONDARY_SITE, ReplicaTarget.AZURE_REGION)
                .flatMap(target -> ReplicationLink.to(target, design, context.limits).stream())
                .filter(link -> link.field().equals(ordered.field())
                        && link.writes().complete()
                        && link.requiredAfterGrowth(context) > link.required())
                .map(link -> " Replication requires " + LinkSizing.format(link.required()) + " today and "
                        + LinkSizing.format(link.requiredAfterGrowth(context)) + " after growth.")
                .findFirst()
                .orElse("");
    }
}
