package io.faultline.grading;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The hints that one attempt has read, with their cost. A wrong `Repair-Fault` in an incident counts as one.
@NullMarked
final class HintLedger {
    private final Lab lab;
    private final Mode mode;
    private final List<HintBought> bought = new ArrayList<>();

    HintLedger(Lab lab, Mode mode) {
        this.lab = lab;
        this.mode = mode;
    }

    /// Records a hint, and returns false if it does not exist or was read before.
    boolean add(String step, int number, SimTime now) {
        Optional<Integer> cost = lab.allow().windowsOnly() && step.equals(WrongRepairs.STEP)
                ? Optional.of(WrongRepairs.cost(lab.points()))
                : (lab.isIncident() && step.equals(HintBought.undo(now).step())) || hasBlanks(step, number)
                        ? Optional.of(0)
                        : lab.hintsOf(step).stream()
                                .filter(one -> one.number() == number)
                                .findFirst()
                                .map(hint -> mode.costOf(hint.cost()));
        boolean known = bought.stream().anyMatch(one -> one.step().equals(step) && one.number() == number);
        if (cost.isEmpty() || known) {
            return false;
        }
        bought.add(new HintBought(step, number, cost.get(), now));
        return true;
    }

    private boolean hasBlanks(String step, int number) {
        return lab.steps().stream()
                .anyMatch(one -> step.equals(HintBought.COMMAND + one.id()) && one.hasBlanks(number));
    }

    void addWrongRepair(SimTime now) {
        add(WrongRepairs.STEP, WrongRepairs.count(bought) + 1, now);
    }

    List<HintBought> all() {
        return List.copyOf(bought);
    }

    int penalty() {
        return bought.stream().mapToInt(HintBought::cost).sum();
    }

    /// Returns the hints that enough failures have made available, as `step#number`.
    List<String> offered(StepSequence steps) {
        return lab.hints().stream()
                .filter(hint -> mode.givesHints() && isOffered(hint, steps))
                .map(hint -> hint.step() + "#" + hint.number())
                .toList();
    }

    private static boolean isOffered(Hint hint, StepSequence steps) {
        return steps.find(hint.step())
                .filter(step -> step.opened().isPresent() && step.failures() >= hint.tries())
                .isPresent();
    }
}
