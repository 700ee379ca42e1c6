package io.faultline.grading;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Keeps an acceptance check open until its tests have run at submission.
final class AcceptanceMonitor implements Monitor {
    private final Check check;
    private Ruling ruling = Ruling.OPEN;

    AcceptanceMonitor(Check check) {
        this.check = check;
    }

    static Ruling judge(Check check, List<TestResult> all, @Nullable SimTime at) {
        List<TestResult> tests =
                all.stream().filter(test -> test.check().equals(check.id())).toList();
        List<TestResult> failed = tests.stream()
                .filter(test -> test.outcome() == TestResult.Outcome.FAILED)
                .toList();
        int earned = tests.stream().mapToInt(TestResult::points).sum();
        if (earned > 0 && !tests.stream().allMatch(TestResult::hasPassed)) {
            String unmet =
                    observed(tests.stream().filter(test -> !test.hasPassed()).toList());
            return new Ruling(Verdict.State.PARTLY, unmet, at, earned);
        }
        if (!failed.isEmpty()) {
            return new Ruling(Verdict.State.FAILED, observed(failed), at, 0);
        }
        return !tests.isEmpty() && tests.stream().allMatch(TestResult::hasPassed)
                ? new Ruling(Verdict.State.PASSED, observed(tests), at, check.points())
                : new Ruling(
                        Verdict.State.OPEN,
                        ("Not checked. "
                                        + observed(tests.stream()
                                                .filter(test -> !test.hasPassed())
                                                .toList()))
                                .strip(),
                        null,
                        0);
    }

    private static String observed(List<TestResult> tests) {
        return tests.stream()
                .map(TestResult::observed)
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    @Override
    public void submitted(HealthResult result, SimTime at) {
        ruling = judge(check, result.tests(), at);
    }

    @Override
    public Check check() {
        return check;
    }

    @Override
    public Ruling ruling() {
        return ruling;
    }

    /// Settles at submission whatever the outcome, because an exam shows which steps are complete.
    @Override
    public boolean isSettled() {
        return !ruling.equals(Ruling.OPEN);
    }
}
