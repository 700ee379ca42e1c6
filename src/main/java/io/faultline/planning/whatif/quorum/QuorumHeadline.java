package io.faultline.planning.whatif.quorum;

import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.advisor.facts.RuleResult;
import io.faultline.fabric.Witness;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureResult.Cause;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import io.faultline.planning.whatif.quorum.JudgedCluster.Tolerance;
import io.faultline.units.Plural;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Writes the one sentence that answers the entered failures or, without any, says what the cluster survives.
///
/// @param better the cluster after the advice; the entered one if nothing is advised
record QuorumHeadline(
        WhatIfValues values, ClusterReview review, QuorumAdvice advice, JudgedCluster entered, JudgedCluster better) {

    /// Returns the answer for some failures.
    String after(List<FailureStep> steps) {
        JudgedSequence failure = entered.after(steps);
        if (failure.outcome() == Outcome.UNKNOWN) {
            return unknown(failure.deciding());
        }
        String sentence = "If " + FailureStep.describe(steps) + ", " + consequence(failure);
        Optional<RuleResult> unsupported = review.otherProblem().or(review::unsupportedWitness);
        if (failure.outcome() == Outcome.RUNS) {
            return sentence
                    + unsupported.map(problem -> ", but " + clause(problem)).orElseGet(() -> effect(failure)) + ".";
        }
        Optional<Cause> poolLoss = failure.poolLossBehindQuorum();
        if (poolLoss.isPresent() && failure.hasRunningNode() && unsupported.isEmpty()) {
            return "If " + FailureStep.describe(steps) + ", "
                    + (poolLoss.get() == Cause.POOL_QUORUM
                            ? "the S2D pool loses quorum"
                            : cluster().resiliency() + " volumes go offline")
                    + ", so the VMs stop until enough nodes return; neither a witness nor forced quorum changes that.";
        }
        JudgedSequence witnessed = better.after(steps);
        if (values.get(QuorumOptions.WITNESS).isEmpty()
                && cluster().witness().isEmpty()
                && unsupported.isEmpty()
                && advice.changesOnlyWitness()
                && witnessed.outcome() == Outcome.RUNS) {
            String without = failure.outcome() == Outcome.STOPS
                    ? "it stops"
                    : failure.isEvenChance() ? "it is 50/50" : "it probably stops";
            return "If " + FailureStep.describe(steps) + ", a cluster with a witness"
                    + (cluster().hasTwoRooms() ? " in a third location" : "") + " keeps running with "
                    + votes(witnessed)
                    + "; without one, " + without + ".";
        }
        return sentence + remedy(failure) + ".";
    }

    /// Returns the answer if no failure is entered.
    ///
    /// @param standard the judged rows of the table
    String overall(List<JudgedSequence> standard) {
        Optional<JudgedSequence> open = standard.stream()
                .filter(failure -> failure.outcome() == Outcome.UNKNOWN)
                .findFirst();
        if (review.disabled().isPresent() || open.isPresent()) {
            return unknown(review.disabled().or(() -> open.flatMap(JudgedSequence::deciding)));
        }
        if (cluster().nodes() == 1) {
            return "A single node survives no node failure, whatever its witness: add a second node and a witness.";
        }
        if (review.otherProblem().isPresent()) {
            return firstSentence(review.otherProblem().get()) + ".";
        }
        Optional<RuleResult> unsupported = review.unsupportedWitness();
        if (unsupported.isPresent()) {
            return firstSentence(unsupported.get()) + (advice.changesAnything() ? ": " + advice.actions() : "") + ".";
        }
        return (cluster().hasTwoRooms() ? inTwoRooms() : inOneRoom()) + ".";
    }

    private QuorumCase cluster() {
        return entered.cluster();
    }

    private String inOneRoom() {
        String nodes = Plural.of(cluster().nodes(), "node");
        Tolerance now = entered.tolerance();
        if (cluster().witness().isPresent() || !advice.changesWitness()) {
            String with = cluster()
                    .witness()
                    .map(kind -> "With a " + Phrases.witness(kind)
                            + (kind == Witness.Kind.FILE_SHARE ? " outside the cluster" : ""))
                    .orElse("Without a witness");
            String witnessLoss = cluster().witness().isPresent() ? ", or the loss of the witness" : "";
            String rest = advice.changesAnything() ? ": " + advice.actions() : witnessLoss + poolLimit();
            return with + ", " + nodes + " survive " + failures(now) + rest;
        }
        Tolerance then = better.tolerance();
        if (now.atOnce() == 0 && then.atOnce() > 0) {
            return "A witness is required: use " + advice.rankedChoices() + "; without one, " + nodes
                    + " survive an orderly shutdown, but a node failure is 50/50";
        }
        boolean required = review.witnessProblem()
                .filter(problem -> problem.outcome() == CheckOutcome.FAILED)
                .isPresent();
        String start = "A witness is " + (required ? "required" : "recommended") + " (" + shortChoices() + ")";
        if (now.equals(then)) {
            return start + ", but with or without it " + nodes + " survive " + failures(now) + poolLimit();
        }
        return start + ": without it, " + nodes + " survive " + failures(now) + "; with it, " + counts(then, "");
    }

    private String inTwoRooms() {
        List<List<FailureStep>> major =
                List.of(StandardFailures.room(Room.A), StandardFailures.room(Room.B), StandardFailures.LINK);
        JudgedSequence worst = major.stream()
                .map(entered::after)
                .max(Comparator.comparing(JudgedSequence::outcome))
                .orElseThrow();
        String subject = cluster().isPooled() ? "an S2D campus cluster (Windows Server 2025)" : "the cluster";
        String survival = subject + " keeps running if either room or the link fails";
        if (worst.outcome() == Outcome.RUNS) {
            boolean cloud = cluster().witness().equals(Optional.of(Witness.Kind.CLOUD));
            if (!cloud && values.get(QuorumOptions.WITNESS_LOCATION).isEmpty()) {
                return "Put the file share witness in a third location, not in either room: then " + survival;
            }
            return "With " + (cloud ? "a cloud witness, " : "the witness in a third location, ") + survival;
        }
        boolean helps = major.stream().allMatch(steps -> better.after(steps).outcome() == Outcome.RUNS);
        boolean either = entered.after(major.get(0)).outcome()
                        == entered.after(major.get(1)).outcome()
                && !worst.steps().equals(StandardFailures.LINK);
        if (helps && cluster().witness().isEmpty() && advice.changesOnlyWitness()) {
            String today = worst.outcome() == Outcome.DEPENDS
                    ? "a room failure is 50/50"
                    : "the VMs stop if " + FailureStep.describe(worst.steps());
            return Phrases.upperFirst(advice.actions()) + ": then " + survival + "; otherwise " + today;
        }
        return "If " + (either ? "either room fails" : FailureStep.describe(worst.steps())) + ", " + consequence(worst)
                + remedy(worst);
    }

    private String consequence(JudgedSequence failure) {
        String subject = cluster().witness().isEmpty() ? "a cluster without a witness" : "the cluster";
        boolean chance = failure.outcome() == Outcome.DEPENDS;
        String odds = failure.isEvenChance() ? " (50/50)" : "";
        String stop = chance ? "the VMs may stop" + odds : "the VMs stop";
        return switch (failure.cause()) {
            case NONE -> subject + " keeps running" + failure.where() + " with " + votes(failure);
            case CLUSTER_QUORUM -> subject + (chance ? " keeps running only by chance" + odds : " stops");
            case POOL_QUORUM -> "the cluster keeps quorum, but the S2D pool loses its own, so " + stop;
            case RESILIENCY -> "quorum holds, but " + cluster().resiliency() + " volumes go offline, so " + stop;
            case STORAGE -> "quorum holds, but " + stop + " for lack of their SAN";
        };
    }

    private static String votes(JudgedSequence failure) {
        return failure.votes().held() + " of " + Plural.of(failure.votes().total(), "vote");
    }

    private String effect(JudgedSequence failure) {
        return failure.losesNodes()
                ? ", and the affected VMs restart on the remaining nodes"
                        + (cluster().nonVoting().isEmpty() ? "" : ", with or without a vote")
                : ", and no VM is affected";
    }

    private String remedy(JudgedSequence failure) {
        Optional<RuleResult> problem = review.otherProblem();
        if (problem.isPresent()) {
            return "; " + clause(problem.get());
        }
        if (better.after(failure.steps()).outcome().compareTo(failure.outcome()) < 0) {
            return ": " + advice.actions();
        }
        if (!failure.hasRunningNode()) {
            return ": no node is left";
        }
        if (failure.cause() != Cause.CLUSTER_QUORUM) {
            return ": no witness prevents this";
        }
        if (failure.outcome() == Outcome.DEPENDS) {
            return FailureStep.includes(failure.steps(), FailureStep.Part.WITNESS)
                    ? ": restore a failed witness before a node fails"
                    : "";
        }
        return " with " + votes(failure) + ": restore what failed, or force quorum on a remaining node";
    }

    /// Returns what ends the tolerance, if it is the pool.
    private String poolLimit() {
        Cause cause = better.firstOutage().map(JudgedSequence::cause).orElse(Cause.NONE);
        return switch (cause) {
            case POOL_QUORUM -> "; with another node down, the S2D pool loses quorum";
            case RESILIENCY -> "; with another node down, " + cluster().resiliency() + " volumes go offline";
            case NONE, CLUSTER_QUORUM, STORAGE -> "";
        };
    }

    private String shortChoices() {
        List<String> names = advice.types().stream()
                .map(kind -> QuorumOptions.key(kind).replace('-', ' '))
                .toList();
        int last = names.size() - 1;
        return last == 0 ? names.getFirst() : String.join(", ", names.subList(0, last)) + " or " + names.get(last);
    }

    private static String failures(Tolerance tolerance) {
        if (tolerance.inSequence() == 0) {
            return "no node failure for certain";
        }
        return counts(tolerance, tolerance.atOnce() == 1 ? " node failure" : " node failures");
    }

    private static String counts(Tolerance tolerance, String noun) {
        String first = tolerance.atOnce() + noun;
        if (tolerance.atOnce() >= tolerance.inSequence()) {
            return first + (tolerance.atOnce() > 1 ? " at once" : "");
        }
        return first + " at once (" + tolerance.inSequence() + " in sequence)";
    }

    private static String unknown(Optional<RuleResult> result) {
        return "Unknown: " + JudgedSequence.describeUnknown(result) + ".";
    }

    private static String firstSentence(RuleResult result) {
        return result.message().split("\\.( |$)", 2)[0];
    }

    /// A leading article loses its capital; a product name keeps it.
    private static String clause(RuleResult result) {
        String sentence = firstSentence(result);
        return sentence.matches("(A|The|One|There|Nested) .*") ? Phrases.lowerFirst(sentence) : sentence;
    }
}
