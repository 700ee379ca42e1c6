package io.faultline.workbench;

import io.faultline.grading.Sheet;
import io.faultline.lab.Lab;
import io.faultline.lab.Variant;
import io.faultline.workbench.model.BenchView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Applies the [Disclosure] for one viewer of an attempt, following the progress in the views that it is given.
/// Thread-safe.
final class DisclosedAttempt {
    private final Lab lab;
    private final Function<Boolean, Disclosure> bySubmission;
    private boolean submitted;
    private Optional<Sheet> latest = Optional.empty();
    private @Nullable Copy copy;

    private record Copy(Disclosure disclosure, List<String> hiddenSteps, Lab lab) {}

    /// @param lab the complete lab, with the values of the attempt's variant
    DisclosedAttempt(Lab lab, boolean submitted, Function<Boolean, Disclosure> bySubmission) {
        this.lab = lab;
        this.submitted = submitted;
        this.bySubmission = bySubmission;
    }

    private synchronized Disclosure disclosure() {
        return bySubmission.apply(submitted);
    }

    /// Returns the same instance until more or less of the lab may be read.
    synchronized Lab lab() {
        Disclosure disclosure = disclosure();
        List<String> hidden = disclosure.hiddenSteps(lab, latest);
        if (copy == null
                || !copy.disclosure().equals(disclosure)
                || !copy.hiddenSteps().equals(hidden)) {
            copy = new Copy(disclosure, hidden, disclosure.apply(lab, hidden));
        }
        return copy.lab();
    }

    /// The drawn values often are the answers.
    Variant variant(Variant variant) {
        return disclosure().showsPoints()
                ? variant
                : new Variant(variant.seed(), new LinkedHashMap<>(), variant.situations());
    }

    boolean explains(Sheet sheet) {
        return disclosure().explains(lab, sheet);
    }

    /// Notes the progress in a view of the present, and returns the view as it may be shown.
    synchronized BenchView present(BenchView view) {
        latest = view.sheet();
        submitted |= latest.filter(Sheet::handedIn).isPresent();
        return past(view);
    }

    BenchView past(BenchView view) {
        Disclosure disclosure = disclosure();
        if (disclosure.showsPoints()) {
            return view;
        }
        return new BenchView(
                view.attempt(),
                view.seq(),
                view.full(),
                view.now(),
                view.pace(),
                view.state(),
                view.newEvents(),
                view.pending(),
                view.nextFault(),
                view.flows(),
                view.speeds(),
                view.sheet().map(sheet -> ExamRedaction.sheet(lab, sheet)),
                view.notices(),
                view.newCommands(),
                view.newConsole());
    }
}
