package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;

import io.faultline.advisor.OrganizationPolicy;
import io.faultline.planning.assessment.purchase.PurchaseList;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.Origin;
import io.faultline.planning.design.StorageDemand;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells whether a design was sized with the default headroom.
public final class AssumedHeadroom {
    private AssumedHeadroom() {}

    /// Returns the percentage; empty if the policy states one, or the advisor sized no new hosts, storage or upgrade.
    public static Optional<Integer> percentOf(InfrastructureDesign design) {
        DesignValues values = design.values();
        OrganizationPolicy policy = design.scenario().policy();
        // Hosts that are added to owned ones get less headroom.
        boolean sized = Stream.of(
                        HOSTS, HOST_MEMORY, HOST_CORES, CAPACITY_DRIVES, SECOND_SITE_HOST_MEMORY, SECOND_SITE_STORAGE)
                .filter(field -> !field.equals(HOSTS) || !values.given().has(HOSTS))
                .anyMatch(field -> values.origin(field).equals(Optional.of(Origin.PROPOSED)));
        return Optional.of(policy.newHardwareHeadroomPercent())
                .filter(_ -> policy.headroomPercent().isEmpty()
                        && (sized
                                || new StorageDemand(design).hasNewArray()
                                || PurchaseList.storage(design, List.of())
                                        .anyMatch(
                                                line -> line.primarySite() || !values.isStated(SECOND_SITE_STORAGE))));
    }
}
