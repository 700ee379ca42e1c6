package io.faultline.report.summary;

import io.faultline.advisor.Need;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.ProcessorMix;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.report.text.VerdictText;
import io.faultline.result.DesignResult;
import io.faultline.result.verdict.VerdictState;
import java.util.Optional;

/// CPU compatibility or quorum in a few words.
///
/// @param state `MET` also if the topic does not apply to the design
public record TopicSummary(VerdictState state, String text) {

    static TopicSummary ofCpu(DesignResult design) {
        VerdictState state = design.cpuCompatibility().state().orElse(VerdictState.MET);
        boolean migrates = design.design().topology().clustered()
                || design.design().technologies().contains(Technology.LIVE_MIGRATION)
                || design.requirements().stream().anyMatch(verdict -> verdict.need() == Need.PLANNED_HOST_MAINTENANCE);
        if (!migrates) {
            return new TopicSummary(VerdictState.MET, "No live migration");
        }
        Optional<ProcessorMix> processors = findFact(design, ProcessorMix.class);
        boolean compatibilityMode = processors
                .filter(mix -> mix.compatibilityMode() == Told.YES || mix.blockedDirections() > 0)
                .isPresent();
        return new TopicSummary(
                state,
                switch (state) {
                    case UNKNOWN -> "CPUs not known";
                    case NOT_MET ->
                        processors.filter(mix -> mix.vendors() > 1).isPresent()
                                ? "Mixed CPU vendors"
                                : "Incompatible CPUs";
                    case MET_IF -> compatibilityMode ? "Needs CPU compatibility mode" : "Needs matching CPUs";
                    case MET -> compatibilityMode ? "CPU compatibility mode" : "Compatible CPUs";
                });
    }

    public static TopicSummary ofQuorum(DesignResult design) {
        VerdictState state = design.quorum().state().orElse(VerdictState.MET);
        String votes = findFact(design, QuorumVotes.class)
                .map(quorum -> quorum.requiredVotes() + " of " + quorum.totalVotes()
                        + (quorum.hasWitness() == Told.NO ? " votes, no witness" : " votes required"))
                .orElse("No cluster quorum");
        boolean newCluster = design.design().scenario().target().is(TargetHardware.Strategy.REPLACE);
        return switch (state) {
            case MET, MET_IF -> new TopicSummary(newCluster ? VerdictState.MET : state, votes);
            case UNKNOWN -> new TopicSummary(state, "Quorum not known");
            case NOT_MET -> new TopicSummary(state, "Quorum not met");
        };
    }

    /// Returns the verdict on quorum as the screens give it, or `Not applicable`.
    public static String quorumVerdict(DesignResult design) {
        return design.quorum().state().isPresent()
                ? ofQuorum(design).state().title()
                : VerdictText.topic(design.quorum());
    }

    private static <T extends DesignFact> Optional<T> findFact(DesignResult design, Class<T> type) {
        return design.facts().stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
