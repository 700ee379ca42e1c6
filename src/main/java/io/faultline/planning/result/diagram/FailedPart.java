package io.faultline.planning.result.diagram;

import io.faultline.advisor.Need;
import io.faultline.planning.design.InfrastructureDesign;
import io.faultline.planning.design.ReplicaTarget;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.failure.SingleFailure;
import io.faultline.planning.result.verdict.RequirementVerdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The part of a design whose failure is shown. Workshops store the names of the constants.
public enum FailedPart {
    NONE("None"),
    /// The host whose failure has the worst result.
    HOST("Host"),
    /// A drive of a pool, a whole array or file server, or the local disks of one host.
    STORAGE("Storage"),
    WITNESS("Witness"),
    WAN_LINK("WAN link"),
    /// The primary site.
    SITE("Site");

    private final String title;

    FailedPart(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /// Returns the failure that a requirement is about; [#NONE] for planned work.
    public static FailedPart of(Need need) {
        return switch (need) {
            case UNPLANNED_HOST_FAILURE -> FailedPart.HOST;
            case SITE_DISASTER -> FailedPart.SITE;
            case NO_EXTERNAL_SAN -> FailedPart.STORAGE;
            case PLANNED_HOST_MAINTENANCE, STORAGE_MOVE_WITHOUT_DOWNTIME, PLANNED_SITE_MOVE -> FailedPart.NONE;
        };
    }

    /// Returns the requirement that sets targets for this failure, if a scenario can state one.
    public Optional<Need> need() {
        return switch (this) {
            case HOST -> Optional.of(Need.UNPLANNED_HOST_FAILURE);
            case SITE -> Optional.of(Need.SITE_DISASTER);
            case NONE, STORAGE, WITNESS, WAN_LINK -> Optional.empty();
        };
    }

    /// Returns the kind of failure under which a [DesignResult] has its impact; empty for [#NONE].
    public Optional<SingleFailure.Kind> kind() {
        return switch (this) {
            case NONE -> Optional.empty();
            case HOST -> Optional.of(SingleFailure.Kind.HOST);
            case STORAGE -> Optional.of(SingleFailure.Kind.STORAGE);
            case WITNESS -> Optional.of(SingleFailure.Kind.WITNESS);
            case WAN_LINK -> Optional.of(SingleFailure.Kind.WAN_LINK);
            case SITE -> Optional.of(SingleFailure.Kind.SITE);
        };
    }

    public boolean existsIn(DesignResult result) {
        InfrastructureDesign design = result.design();
        return switch (this) {
            case NONE, HOST, STORAGE, SITE -> true;
            case WITNESS -> design.witness().isPresent();
            case WAN_LINK -> result.hasSecondSite() || design.replicatesTo(ReplicaTarget.AZURE_REGION);
        };
    }

    /// Returns the most severe failure for which a design has a requirement.
    public static FailedPart mostSevereRequired(DesignResult design) {
        List<Need> needs =
                design.requirements().stream().map(RequirementVerdict::need).toList();
        return Stream.of(SITE, HOST)
                .filter(part -> needs.contains(part.need().orElseThrow()))
                .findFirst()
                .orElse(needs.contains(Need.NO_EXTERNAL_SAN) ? STORAGE : NONE);
    }
}
