package io.faultline.planning.workshop.analysis;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Scenario;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.planning.assessment.current.SizingFigures;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.Assessment;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.current.SizingFigure;
import io.faultline.planning.result.diagram.FailedPart;
import io.faultline.planning.result.verdict.Threshold;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.search.ThresholdSearch;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.sweep.AnalysisSubject;
import io.faultline.planning.simulation.sweep.DesignSimulation;
import io.faultline.planning.status.TodayColumn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The designs for one scenario, with their thresholds and simulation. Every page that shows the scenario shares it.
///
/// The [SimulationQueue] runs the steps, one at a time on one thread; other threads read [#progress()].
public final class ScenarioAnalysis {

    private static final Logger LOG = LoggerFactory.getLogger(ScenarioAnalysis.class);

    /// What is known so far, by the index of each design.
    ///
    /// @param designs with the failures that are simulated so far; lacks those of which none is
    /// @param proofs  of the designs whose simulation has finished
    /// @param version grows with every result
    public record Progress(
            Map<Integer, List<Threshold>> thresholds,
            Map<Integer, DesignResult> designs,
            Map<Integer, DesignProof> proofs,
            int version) {}

    /// One failure of one design.
    private record Card(int design, FailedPart failure) {}

    /// An imported environment as the rules judge it.
    record CurrentState(AnalysisSubject subject, List<SizingFigure> sizing) {}

    private final Advisor advisor;
    private final Scenario scenario;
    private final SharedCalculation<Assessment> assessment;
    private final SharedCalculation<CurrentState> currentState;
    private final Set<Card> finished = ConcurrentHashMap.newKeySet();
    private final Map<Integer, DesignSimulation> simulations = new HashMap<>();
    private final Map<Integer, ThresholdSearch> searches = new HashMap<>();
    private volatile Progress progress = new Progress(Map.of(), Map.of(), Map.of(), 0);
    private volatile @Nullable List<DesignResult> calculated;
    private @Nullable List<TodayColumn> today;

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

    /// Returns the typed environment as a column of the record, which is written again with each entry.
    public synchronized Optional<TodayColumn> today() {
        if (today == null) {
            today = TodayColumn.of(scenario, new Assessor(advisor)).stream().toList();
        }
        return today.stream().findFirst();
    }

    Advisor advisor() {
        return advisor;
    }

    public Progress progress() {
        return progress;
    }

    /// Returns the designs to show, each with the failures that are simulated so far.
    public List<DesignResult> designs() {
        List<DesignResult> designs = new ArrayList<>(calculated());
        progress.designs().forEach(designs::set);
        return designs;
    }

    public boolean isFinished() {
        return progress.proofs().size() == calculated().size();
    }

    /// Returns whether some design still lacks the failure that a page shows.
    public boolean isWaitingFor(CardFocus focus) {
        return openCards(focus).findAny().isPresent();
    }

    /// Does one step for a page that has selected nothing.
    public void step() {
        step(List.of(CardFocus.RECOMMENDED));
    }

    /// Simulates one run or searches one threshold. The selected failure of each page's selected design goes first, and
    /// then that failure of the other designs. After that, one design after the other is completed.
    ///
    /// @param focuses of the pages, the most recent first; not empty
    public void step(List<CardFocus> focuses) {
        Optional<Card> shown = Stream.concat(
                        focuses.stream()
                                .flatMap(focus -> openCards(focus).filter(card -> card.design() == focus.design())),
                        focuses.stream().flatMap(this::openCards))
                .findFirst();
        if (shown.isPresent()) {
            simulate(shown.get());
        } else {
            selectedFirst(focuses.getFirst())
                    .filter(design -> !progress.proofs().containsKey(design))
                    .findFirst()
                    .ifPresent(this::complete);
        }
    }

    private List<DesignResult> calculated() {
        List<DesignResult> designs = calculated;
        if (designs == null) {
            designs = assessment().allDesigns();
            calculated = designs;
        }
        return designs;
    }

    private Stream<Integer> selectedFirst(CardFocus focus) {
        return IntStream.range(0, calculated().size())
                .boxed()
                .sorted(Comparator.comparing(design -> design != focus.design()));
    }

    private Stream<Card> openCards(CardFocus focus) {
        FailedPart failure = focus.shownFailure(calculated());
        return selectedFirst(focus).map(design -> new Card(design, failure)).filter(card -> !finished.contains(card));
    }

    private void complete(int design) {
        Optional<Card> open = Stream.of(FailedPart.values())
                .map(failure -> new Card(design, failure))
                .filter(card -> !finished.contains(card))
                .findFirst();
        if (!progress.thresholds().containsKey(design)) {
            searchThreshold(design);
        } else if (open.isPresent()) {
            simulate(open.get());
        } else {
            DesignProof proof =
                    Objects.requireNonNull(simulations.remove(design)).result();
            Progress now = progress;
            progress = new Progress(
                    now.thresholds(),
                    plus(now.designs(), design, proof.design()),
                    plus(now.proofs(), design, proof),
                    now.version() + 1);
        }
    }

    private void simulate(Card card) {
        DesignSimulation simulation = simulations.computeIfAbsent(
                card.design(),
                design -> new DesignSimulation(
                        calculated().get(design), advisor.library().limits()));
        if (simulation.isOpen(card.failure())) {
            try {
                simulation.step(card.failure());
            } catch (RuntimeException | Error failure) {
                simulation.abandon(card.failure(), SimulationFailures.explain(failure));
            }
            if (simulation.isOpen(card.failure())) {
                return;
            }
            Progress now = progress;
            progress = new Progress(
                    now.thresholds(),
                    plus(now.designs(), card.design(), simulation.design()),
                    now.proofs(),
                    now.version() + 1);
        }
        finished.add(card);
    }

    private void searchThreshold(int design) {
        List<Threshold> found = List.of();
        try {
            ThresholdSearch search = searches.computeIfAbsent(
                    design, _ -> new Assessor(advisor).thresholds(calculated().get(design)));
            if (search.next()) {
                return;
            }
            found = search.finish();
        } catch (RuntimeException | Error failure) {
            LOG.error("The search for the limits of a design failed", SimulationFailures.withoutMessage(failure));
        }
        searches.remove(design);
        Progress now = progress;
        progress = new Progress(plus(now.thresholds(), design, found), now.designs(), now.proofs(), now.version() + 1);
    }

    private static <T> Map<Integer, T> plus(Map<Integer, T> known, int design, T value) {
        Map<Integer, T> more = new HashMap<>(known);
        more.put(design, value);
        return Map.copyOf(more);
    }
}
