package io.faultline.planning.result;

import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Technology;
import io.faultline.advisor.Told;
import io.faultline.advisor.facts.DesignFact;
import io.faultline.advisor.facts.ProcessorMix;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.ProcessorDirection.Migration;
import io.faultline.planning.result.verdict.TopicVerdict;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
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
            return new TopicSummary(VerdictState.MET, "Live migration is not used");
        }
        Optional<String> directions = directions(design.cpuCompatibility(), state);
        if (directions.isPresent()) {
            return new TopicSummary(state, directions.get());
        }
        Optional<ProcessorMix> processors = findFact(design, ProcessorMix.class);
        boolean compatibilityMode = processors
                .filter(mix -> mix.compatibilityMode() == Told.YES || mix.blockedDirections() > 0)
                .isPresent();
        return new TopicSummary(
                state,
                switch (state) {
                    case UNKNOWN -> "CPUs not known";
                    case NOT_MET -> "Incompatible CPUs";
                    case MET_IF -> compatibilityMode ? "Needs CPU compatibility mode" : "Needs matching CPUs";
                    case MET ->
                        design.design().assumesSecondSiteProcessors()
                                ? "Second site's CPUs assumed to match"
                                : compatibilityMode ? "CPU compatibility mode" : "Compatible CPUs";
                });
    }

    /// Returns the directions if some are not live, unless an open question matters more.
    private static Optional<String> directions(TopicVerdict cpu, VerdictState state) {
        if (cpu.hasDirection(Migration.SHUT_DOWN)) {
            return Optional.of((state == VerdictState.NOT_MET ? "Mixed CPU vendors" : "Other CPU vendor")
                    + ": move VMs while off");
        }
        if (state.compareTo(VerdictState.UNKNOWN) >= 0 || !cpu.hasDirection(Migration.NEEDS_COMPATIBILITY_MODE)) {
            return Optional.empty();
        }
        return Optional.of(
                cpu.hasDirection(Migration.LIVE)
                        ? "Live to newer CPUs, back only in compatibility mode"
                        : "Live between CPUs only in compatibility mode");
    }

    static TopicSummary ofQuorum(DesignResult design) {
        VerdictState state = design.quorum().finalState().orElse(VerdictState.MET);
        String votes = findFact(design, QuorumVotes.class)
                .map(TopicSummary::shortVotes)
                .orElse("No cluster quorum");

        return switch (state) {
            case MET, MET_IF -> new TopicSummary(state, votes);
            case UNKNOWN -> new TopicSummary(state, "Quorum not known");
            case NOT_MET -> new TopicSummary(state, "Quorum not met");
        };
    }

    /// Fewer votes than nodes would look like an error, so such a cluster is described by its nodes.
    private static String shortVotes(QuorumVotes votes) {
        boolean none = votes.hasWitness() == Told.NO;
        if (votes.totalVotes() < votes.voters()) {
            return votes.simultaneousFailures() + " of " + votes.voters() + " nodes may fail"
                    + (none ? ", no witness" : "");
        }
        return votes.requiredVotes() + " of " + votes.totalVotes() + (none ? " votes, no witness" : " votes required");
    }

    private static <T extends DesignFact> Optional<T> findFact(DesignResult design, Class<T> type) {
        return design.facts().stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /// Returns whether the verdict on CPU compatibility says more than that it is unknown or does not apply.
    public static boolean isCpuRelevant(DesignResult design) {
        return design.isRelevant(design.cpuCompatibility()) && !isCpuUnused(design);
    }

    /// Returns whether the processors allow a live migration that the design does not use.
    public static boolean isCpuUnused(DesignResult design) {
        TopicVerdict verdict = design.cpuCompatibility();
        return !design.design().topology().clustered()
                && !design.technologies().contains(Technology.LIVE_MIGRATION)
                && verdict.directions().isEmpty()
                && verdict.state().equals(Optional.of(VerdictState.MET));
    }

    /// Returns the verdict on CPU compatibility with its reason.
    public static String describeCpu(DesignResult design) {
        return title(design.cpuCompatibility()) + design.cpuCompatibility().text();
    }

    /// Returns the verdict on quorum with its reason. One that holds needs only its votes, because
    /// its changes and warnings have their own lists.
    public static String describeQuorum(DesignResult design) {
        TopicVerdict verdict = design.quorum();
        boolean holds = verdict.state()
                .filter(state -> state == VerdictState.MET
                        || (state == VerdictState.MET_IF
                                && design.changes().stream().anyMatch(change -> change.piece() == Piece.WITNESS)))
                .isPresent();
        for (DesignFact fact : design.facts()) {
            if (holds && fact instanceof QuorumVotes votes) {
                return title(verdict) + votes(votes)
                        + ". Kept if "
                        + (votes.protectsSite() ? "a site fails" : votes.tolerance()) + "."
                        + (design.design().storage().pool().isPresent()
                                        && votes.simultaneousFailures() > 2
                                        && !votes.protectsSite()
                                ? " The storage pool tolerates only two failed nodes."
                                : "");
            }
        }
        return title(verdict) + verdict.text();
    }

    /// Dynamic quorum keeps the number of votes odd, by taking the vote of the witness or else that of a node.
    private static String votes(QuorumVotes votes) {
        String required = votes.requiredVotes() + " of " + votes.totalVotes() + " votes required, ";
        if (votes.witness().isEmpty()) {
            return required + "without the recommended witness"
                    + (votes.totalVotes() < votes.voters() ? " (one node has no vote)" : "");
        }
        return required + "with a " + votes.witness()
                + (votes.totalVotes() <= votes.voters() ? " that votes once a node is down" : "");
    }

    private static String title(TopicVerdict verdict) {
        return VerdictText.topic(verdict)
                + (verdict.finalState().equals(Optional.of(VerdictState.MET_IF))
                        ? (verdict.trace().stream().anyMatch(Check::isLimit)
                                ? " the conditions hold. "
                                : " the changes are made. ")
                        : ". ");
    }
}
