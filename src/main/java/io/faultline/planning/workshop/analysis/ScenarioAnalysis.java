package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.search.ThresholdSearch;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Proof;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The designs for one scenario, with their thresholds and simulation. Every page that shows the scenario shares it.
///
/// [AnalysisQueue] runs the steps, one at a time on one thread; other threads read [#progress()].
public final class ScenarioAnalysis {

    private static final Logger LOG = LoggerFactory.getLogger(ScenarioAnalysis.class);

    /// What is known so far. Designs are analyzed in order, so the lists grow from the first design.
    ///
    /// @param done  finished runs of the design that is being simulated
    /// @param total all runs of that design
    public record Progress(List<List<Threshold>> thresholds, List<DesignProof> proofs, int done, int total) {}

    /// An imported environment as the rules judge it.
    record CurrentState(AnalysisSubject subject, List<SizingFigure> sizing) {}

    private final Advisor advisor;
    private final Scenario scenario;
    private final SharedCalculation<Assessment> assessment;
    private final SharedCalculation<CurrentState> currentState;
    private volatile Progress progress = new Progress(List.of(), List.of(), 0, 0);
    private @Nullable ThresholdSearch search;
    private @Nullable Proof proof;

    public ScenarioAnalysis(Advisor advisor, Scenario scenario, WorkGate gate) {
        this.assessment = new SharedCalculation<>(gate);
        this.currentState = new SharedCalculation<>(gate);
        this.advisor = advisor;
        this.scenario = scenario;
    }

    /// Returns the calculated verdicts; the first caller calculates them while others wait.
    public Assessment assessment() {
        return assessment((_, _) -> {});
    }

    /// Does the same with progress. A listener withdraws by throwing a [CancellationException], and the calculation
    /// ends with that exception when none is left. The next call starts it again.
    Assessment assessment(CalculationProgress listener) {
        return assessment.get(_ -> true, listener, all -> new Assessor(advisor).assess(scenario, all::report));
    }

    /// Judges the environment that the scenario comes from, once for all pages.
    CurrentState currentState(Environment environment, CalculationProgress listener) {
        return currentState.get(known -> known.subject().environment().equals(environment), listener, _ -> {
            AnalysisSubject subject = AnalysisSubject.current(environment, advisor);
            return new CurrentState(subject, SizingFigures.of(environment, new Assessor(advisor)));
        });
    }

    public Progress progress() {
        return progress;
    }

    /// Returns the designs to show, each with its simulation if that has finished.
    public List<DesignResult> designs() {
        List<DesignResult> designs = new ArrayList<>(assessment().allDesigns());
        List<DesignProof> proofs = progress.proofs();
        for (int i = 0; i < proofs.size(); i++) {
            designs.set(i, proofs.get(i).design());
        }
        return designs;
    }

    public boolean isFinished() {
        return progress.proofs().size() == assessment().allDesigns().size();
    }

    /// Searches one threshold or simulates one run.
    public void step() {
        Progress now = progress;
        DesignResult design = assessment().allDesigns().get(now.proofs().size());
        try {
            if (now.thresholds().size() == now.proofs().size()) {
                searchThreshold(design, now);
            } else {
                simulateRun(design, now);
            }
        } catch (ProblemException impossible) {
            finish(DesignProof.failed(design, impossible.problems().getFirst().message()), now);
        } catch (OutOfMemoryError exhausted) {
            finish(DesignProof.failed(design, "The simulation needs more memory than the server has free."), now);
        } catch (RuntimeException | Error bug) {
            LOG.error("The simulation of a design failed", bug);
            finish(DesignProof.failed(design, "The simulation stopped with an internal error."), now);
        }
    }

    private void searchThreshold(DesignResult design, Progress now) {
        ThresholdSearch running = search == null ? new Assessor(advisor).thresholds(design) : search;
        search = running;
        if (!running.next()) {
            progress = new Progress(plus(now.thresholds(), running.finish()), now.proofs(), 0, 0);
        }
    }

    private void simulateRun(DesignResult design, Progress now) {
        Proof running = proof == null
                ? new Proof(design, advisor.library().limits(), Proof.runsFor(design.design()), Proof.SEED)
                : proof;
        proof = running;
        if (running.next().isEmpty()) {
            finish(DesignProof.of(running), now);
        } else {
            progress = new Progress(now.thresholds(), now.proofs(), running.done(), running.size());
        }
    }

    private void finish(DesignProof result, Progress now) {
        search = null;
        proof = null;
        boolean searched = now.thresholds().size() > now.proofs().size();
        progress = new Progress(
                searched ? now.thresholds() : plus(now.thresholds(), List.of()), plus(now.proofs(), result), 0, 0);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
