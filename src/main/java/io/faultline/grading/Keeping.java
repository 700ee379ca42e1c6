package io.faultline.grading;

import io.faultline.grading.Kept.Was;
import io.faultline.lab.Check;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Holds how an attempt stood against what today's model makes of the same journal, and keeps the better of both,
/// check by check. A step that was done stays done.
public final class Keeping {
    private final Lab lab;
    private final Map<String, Was> before = new TreeMap<>();
    private final Sheet now;
    private final List<Was> rulings = new ArrayList<>();
    private final List<Was> answers = new ArrayList<>();

    private Keeping(Lab lab, List<Was> before, Sheet now) {
        this.lab = lab;
        this.now = now;
        before.forEach(was -> this.before.put(was.check(), was));
    }

    /// @param before  how each check stood
    /// @param penalty points that house rules and hints had cost then
    /// @param voided  a house rule was broken then that voids the attempt
    /// @param now     the same, as today's model has it
    public static Kept of(Lab lab, List<Was> before, int penalty, boolean voided, Sheet now) {
        Keeping keeping = new Keeping(lab, before, now);
        lab.steps().forEach(keeping::look);
        return new Kept(keeping.rulings, keeping.answers, keeping.pardoned(penalty, voided), List.of());
    }

    private void look(Step step) {
        List<Check> checks = lab.checksOf(step);
        boolean done = checks.stream().allMatch(check -> isText(check) || isSettled(check));
        for (Check check : checks) {
            Was was = before.get(check.id());
            if (was == null) {
                continue;
            }
            boolean heard = now.answer(check.id()).filter(Answered::isGiven).isPresent();
            boolean open = isText(check) ? !now.handedIn() : !was.isSettled();
            if (open) {
                if (!heard && !was.answer().isBlank()) {
                    answers.add(was);
                }
            } else if (was.isSettled() && (done || was.points() > 0) && !isAsGood(check, was)) {
                rulings.add(was);
            }
        }
    }

    private boolean isSettled(Check check) {
        Was was = before.get(check.id());
        return was != null && was.isSettled();
    }

    private boolean isAsGood(Check check, Was was) {
        return now.verdict(check.id())
                .filter(verdict -> verdict.state() != Verdict.State.OPEN)
                .filter(verdict -> verdict.points() >= was.points())
                .isPresent();
    }

    /// Only what all broken rules cost together is known of before; the first that it cannot have held are pardoned.
    private List<String> pardoned(int penalty, boolean voided) {
        int left = penalty - now.hints().stream().mapToInt(HintBought::cost).sum();
        List<String> pardoned = new ArrayList<>();
        for (Guard guard : lab.guards()) {
            Optional<Integer> cost = now.guards().stream()
                    .filter(one -> one.checkId().equals(guard.id()) && one.state() == Verdict.State.FAILED)
                    .map(one -> -one.points())
                    .findFirst();
            if (cost.isPresent() && (cost.get() > left || (guard.voids() && !voided))) {
                pardoned.add(guard.id());
            } else {
                left -= cost.orElse(0);
            }
        }
        return pardoned;
    }

    private static boolean isText(Check check) {
        return check.question()
                .filter(question -> question.kind() == Question.Kind.TEXT)
                .isPresent();
    }
}
