package io.faultline.rehearsal;

import io.faultline.grading.Verdict;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Checks that the reference solution earns full points at the pace of each [DerivedLearner], not only at its author's.
final class LabLintLearners {
    private LabLintLearners() {}

    /// Plays the first variant only, unless more seeds than usual were asked for.
    static void check(Lab lab, LabSolution golden, List<Long> seeds, Findings findings) {
        for (long seed : seeds.size() > LabLint.SEEDS ? seeds : seeds.subList(0, 1)) {
            Play play = Play.of(lab, seed, Mode.ASSISTED);
            ReferenceTrace reference = ReferenceTrace.of(play, golden);
            for (DerivedLearner learner : DerivedLearner.values()) {
                report(play, learner, LearnerRun.play(play, reference, learner), findings);
            }
        }
    }

    /// Reports only the first loss in full, because it usually causes the others.
    private static void report(Play play, DerivedLearner learner, LabRun run, Findings findings) {
        Lab lab = play.lab();
        List<Verdict> lost = Stream.concat(
                        run.verdicts().stream().filter(verdict -> !LabRun.isEarned(verdict)),
                        run.sheet().guards().stream().filter(guard -> guard.state() != Verdict.State.OPEN))
                .sorted(Comparator.comparing(verdict -> isUngraded(lab, verdict)))
                .toList();
        if (lost.isEmpty()) {
            return;
        }
        Verdict first = lost.getFirst();
        boolean current = lab.scoring().rules().creditsEarlyWork();
        findings.add(
                current ? "L090" : "W023",
                "lab.yaml",
                lab.check(first.checkId()).map(Check::line).orElse(0),
                first.checkId() + " (" + learner.description() + ")",
                "A learner who " + learner.description() + " loses points on '" + first.checkId() + "'"
                        + (lost.size() > 1 ? " and " + (lost.size() - 1) + " more" : "") + LabLintRuns.on(play)
                        + (first.seen().isEmpty() ? "." : ": " + first.seen()),
                current
                        ? "Check the outcome instead of the timing. If the timing is the lesson, say why in 'timing'."
                        : "Set 'scoring: { rules: 3 }', and check the outcome instead of the timing.");
    }

    /// A question that stays open is waiting for an action that failed.
    private static boolean isUngraded(Lab lab, Verdict verdict) {
        return verdict.state() == Verdict.State.OPEN
                && verdict.seen().isEmpty()
                && lab.check(verdict.checkId())
                        .filter(check -> !check.tense().isDeed())
                        .isPresent();
    }
}
