package io.faultline.assessment.check;

import io.faultline.advisor.Finding;
import io.faultline.advisor.Need;
import io.faultline.advisor.Technology;
import java.util.List;

/// A finding of a scenario rule on a finished design.
///
/// @param notApplicable why it does not count for this design; empty if it does
public record DesignFinding(Finding finding, String notApplicable) {

    /// Returns whether a finding is about a requirement: about its need, and not only about other technologies.
    static boolean concerns(Finding finding, Requirement requirement, CheckContext context) {
        boolean onPool = context.isPooled() && requirement.usesCluster(context.topology);
        boolean aboutNeed = finding.needs().isEmpty()
                || finding.needs().contains(requirement.need())
                || (onPool && finding.needs().contains(Need.NO_EXTERNAL_SAN));
        boolean aboutTechnology = finding.technologies().isEmpty()
                || finding.technologies().contains(requirement.technology())
                || (context.isPooled() && finding.technologies().contains(Technology.STORAGE_SPACES_DIRECT))
                || (requirement.uses(Technology.STRETCHED_CLUSTER)
                        && finding.technologies().equals(List.of(Technology.FAILOVER_CLUSTERING)));
        return aboutNeed
                && aboutTechnology
                && (finding.about() != Finding.About.QUORUM || context.topology.clustered());
    }

    static DesignFinding aboutUnusedTechnology(Finding finding) {
        String subject = finding.technologies().isEmpty()
                ? "a failover cluster"
                : Phrases.list(finding.technologies().stream()
                        .map(Technology::displayName)
                        .toList());
        return new DesignFinding(
                finding, "It concerns only " + subject + ", which the design does not use for this purpose.");
    }

    public boolean applies() {
        return notApplicable.isEmpty();
    }
}
