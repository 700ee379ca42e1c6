package io.faultline.ui.lab.pane;

import io.faultline.grading.Verdict;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.workbench.view.LearnerView;
import java.util.Comparator;
import java.util.List;

/// A check, and the instant that decided it.
public record Decision(Check check, Verdict.State state, SimTime at) {

    /// In the order of time; none where the mode tells nothing yet.
    public static List<Decision> of(LearnerView view) {
        return view.checks().stream()
                .filter(check -> !check.hidden())
                .flatMap(check -> check.decidedAt().map(at -> new Decision(check.check(), check.state(), at)).stream())
                .sorted(Comparator.comparing(Decision::at))
                .toList();
    }
}
