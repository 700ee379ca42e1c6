package io.faultline.planning.result.failure;

import io.faultline.advisor.ScenarioField;
import io.faultline.planning.design.InfrastructureDesign;
import java.util.Optional;

/// Why Windows does not determine which site of a stretch cluster keeps quorum when the link between them fails.
/// A simulation shows one of the two outcomes.
public enum SiteTie {
    WITNESS("Both sites have the same number of votes, so the one that reaches the witness first keeps quorum."
            + " A preferred site does not guarantee that."),
    NO_WITNESS("Both sites have the same number of nodes, and there is no witness. The cluster takes the vote of one"
            + " node, at either site unless PreferredSite is set.");

    private final String explanation;

    SiteTie(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }

    /// Returns the tie behind an impact; empty if the votes, a witness at one site or a preferred site decide.
    public static Optional<SiteTie> of(InfrastructureDesign design, FailureImpact impact) {
        boolean oneSurvives = impact.quorum() == FailureImpact.Quorum.PRIMARY_SITE
                || impact.quorum() == FailureImpact.Quorum.SECOND_SITE;
        if (impact.failure().kind() != SingleFailure.Kind.WAN_LINK
                || !design.topology().stretched()
                || !oneSurvives
                || voters(design, true) != voters(design, false)) {
            return Optional.empty();
        }
        if (design.witness().isPresent()) {
            return design.values().isNo(ScenarioField.WITNESS_APART) ? Optional.empty() : Optional.of(WITNESS);
        }
        return design.layout().primary().preferredSite().isEmpty() ? Optional.of(NO_WITNESS) : Optional.empty();
    }

    private static int voters(InfrastructureDesign design, boolean primarySite) {
        return design.hostIndexes(host -> host.votes() && host.primarySite() == primarySite)
                .size();
    }
}
