package io.faultline.ui.lab.pane;

import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.workbench.Attempt;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Whether the screen may say what would become of a cluster, or of its pool, if more of it went. A lab that has yet to
/// hear what the learner expects keeps that to itself: its predictions name the entries of the ledger that they are
/// about.
public final class Foresight {
    private final Optional<Lab> lab;
    private final List<String> topics;

    /// @param topics how the entries of the ledger begin that tell of it: "quorum."; none for all predictions
    public Foresight(Attempt attempt, String... topics) {
        this.lab = attempt.isReadOnly() ? Optional.empty() : attempt.lab();
        this.topics = List.of(topics);
    }

    public boolean mayTell(Glance glance) {
        return lab.flatMap(of -> glance.view().sheet().filter(sheet -> isAsked(of, sheet, topics)))
                .isEmpty();
    }

    /// Returns the number of the last step that still asks for such a prediction, from 1; 0 if none does.
    public int lastAskingStep(Glance glance) {
        return lab.flatMap(of -> glance.view().sheet().map(sheet -> lastAskingStep(of, sheet, topics)))
                .orElse(0);
    }

    public static int lastAskingStep(Lab lab, Sheet sheet, List<String> topics) {
        for (int number = lab.steps().size(); number > 0; number--) {
            String step = lab.steps().get(number - 1).id();
            if (isAsked(lab, sheet, topics, check -> check.isPrediction() && step.equals(check.step()))) {
                return number;
            }
        }
        return 0;
    }

    /// Returns whether the step that the learner has reached still asks for such a prediction or, from scoring rules
    /// 6, for such a measurement.
    public boolean isAskedNow(Glance glance) {
        return lab.flatMap(of -> glance.view().sheet().filter(sheet -> isAskedNow(of, sheet)))
                .isPresent();
    }

    private boolean isAskedNow(Lab of, Sheet sheet) {
        boolean skippable = of.scoring().rules().allowsSkipping();
        return isAsked(
                of, sheet, topics, check -> sheet.open().contains(check.step()) && (check.isPrediction() || skippable));
    }

    public static boolean isAsked(Lab lab, Sheet sheet, List<String> topics) {
        return isAsked(lab, sheet, topics, Check::isPrediction);
    }

    private static boolean isAsked(Lab lab, Sheet sheet, List<String> topics, Predicate<Check> included) {
        return !sheet.handedIn()
                && sheet.answers().stream()
                        .filter(answered -> !answered.isLocked())
                        .map(Answered::checkId)
                        .flatMap(id -> lab.check(id).stream())
                        .filter(included)
                        .filter(check -> !sheet.done().contains(check.step()))
                        .anyMatch(check -> topics.isEmpty()
                                || check.ledger().stream()
                                        .anyMatch(id -> topics.stream().anyMatch(id::startsWith)));
    }
}
