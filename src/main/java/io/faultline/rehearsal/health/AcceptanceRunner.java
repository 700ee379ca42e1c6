package io.faultline.rehearsal.health;

import io.faultline.blueprint.ScriptLine;
import io.faultline.blueprint.Wait;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.TestHistory;
import io.faultline.grading.TestResult;
import io.faultline.grading.TestResult.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.Check;
import io.faultline.lab.Expression;
import io.faultline.lab.Lab;
import io.faultline.lab.Scene;
import io.faultline.lab.Sentence;
import io.faultline.lab.Tense.Acceptance;
import io.faultline.lab.Variant;
import io.faultline.lab.view.LabView;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs the acceptance tests of a lab, each on its own copy of the settled environment, within one event limit.
final class AcceptanceRunner {
    private static final String MISSING = "An object that this test needs does not exist.";

    private final EnvironmentHealth end;
    private final DiskHistory disks;
    private final Variant variant;
    private final TestConsole console;
    private final long eventLimit;
    private final ForkBudget budget;
    private final Map<String, LabView> moments;

    private record Observation(Outcome outcome, String text) {}

    AcceptanceRunner(
            Snapshot<FabricState> start,
            EnvironmentHealth end,
            DiskHistory disks,
            Variant variant,
            TestConsole console,
            long eventLimit) {
        this.end = end;
        this.disks = disks;
        this.variant = variant;
        this.console = console;
        this.eventLimit = eventLimit;
        budget = new ForkBudget(eventLimit);
        moments = Map.of(
                "start",
                LabView.of(start.state(), start.now()),
                "test",
                LabView.of(end.settled().state(), end.settled().now()));
    }

    List<TestResult> run(Lab lab) {
        List<TestResult> results = new ArrayList<>();
        for (Check check : lab.checks()) {
            if (check.tense() instanceof Acceptance(var tests)) {
                for (Acceptance.Test test : tests) {
                    String title = variant.text(test.title());
                    results.add(HealthCheck.ifFinished(() -> observe(test))
                            .map(seen -> new TestResult(check.id(), title, seen.outcome(), seen.text()))
                            .orElseGet(() -> TestResult.notChecked(check.id(), title)));
                }
            }
        }
        return results;
    }

    /// Returns the first failure, or else the observations of all items.
    private Observation observe(Acceptance.Test test) {
        try {
            List<Variant> runs = test.forEach()
                    .map(list -> ((List<?>) list.value(new TestCopy(variant).scene()))
                            .stream().map(this::withItem).toList())
                    .orElse(List.of(variant));
            Set<String> passed = new LinkedHashSet<>();
            for (Variant values : runs) {
                var copy = new TestCopy(values);
                for (Acceptance.Action action : test.script()) {
                    if (!copy.perform(action)) {
                        Sentence fail = action instanceof Acceptance.Expect expect ? expect.fail() : test.fail();
                        return new Observation(
                                Outcome.FAILED, fail.hasAllValues(copy.scene()) ? fail.about(copy.scene()) : MISSING);
                    }
                }
                passed.add(test.pass().about(copy.scene()));
            }
            return runs.isEmpty()
                    ? new Observation(Outcome.FAILED, MISSING)
                    : new Observation(Outcome.PASSED, String.join(" ", passed).strip());
        } catch (Expression.NotGradable missing) {
            return new Observation(Outcome.FAILED, MISSING);
        } catch (ProblemException invalid) {
            return new Observation(
                    Outcome.NOT_CHECKED,
                    "A command of the test is invalid: "
                            + invalid.problems().getFirst().message());
        }
    }

    private Variant withItem(Object item) {
        var values = new LinkedHashMap<>(variant.values());
        values.put("item", item);
        return new Variant(variant.seed(), values);
    }

    /// Makes a value literal text at the end of a partial PowerShell line.
    static String escape(String line, String value) {
        String open = line.replaceAll("`.|'[^']*'|\"(?:`.|[^\"`])*\"|(['\"]).*|.", "$1");
        String doubled = value.replaceAll("['‘’‚‛]", "$0$0");
        return switch (open) {
            case "'" -> doubled;
            case "\"" -> value.replaceAll("[`$\"“”„]", "`$0");
            default -> value.matches("\\w[\\w.@-]*") ? value : "'" + doubled + "'";
        };
    }

    /// One run of a test.
    private final class TestCopy {
        private final ForkBudget.Fork fork = budget.fork(end.settled());
        private final Variant values;
        private final TestHistory history;
        private @Nullable Consumer<ScriptLine> prompt;

        TestCopy(Variant values) {
            this.values = values;
            history = new TestHistory(fork.state(), fork.now(), values, moments);
        }

        Scene scene() {
            return history.scene(fork.state(), fork.now())
                    .with("elapsed", fork.now().microsSince(end.settled().now()) / 1e6);
        }

        /// Returns false if the action fails the test.
        boolean perform(Acceptance.Action action) {
            return switch (action) {
                case Acceptance.Run run -> {
                    if (run.condition()
                            .map(condition -> condition.isConfirmed(scene()))
                            .orElse(true)) {
                        play(ScriptLine.of(run.line().toScript(scene(), variant, AcceptanceRunner::escape)));
                    }
                    yield true;
                }
                case Acceptance.WaitUntil wait -> {
                    SimTime limit = fork.now().plus(wait.limit());
                    while (limit.isAfter(fork.now()) && !wait.condition().isConfirmed(scene())) {
                        SimTime next = fork.nextDue().filter(limit::isAfter).orElse(limit);
                        play(new ScriptLine("", 0, "", new Wait.Until(next), ""));
                    }
                    yield true;
                }
                case Acceptance.Expect expect -> expect.condition().isConfirmed(scene());
                case Acceptance.Require require -> {
                    EnvironmentHealth health =
                            prompt == null ? end : new EnvironmentHealth(fork.snapshot(), disks, eventLimit);
                    var facts = new RequiredFacts(health.readings(), values, List.of());
                    yield require.facts().stream()
                            .allMatch(fact ->
                                    facts.findUnmet(fact, new ArrayList<>()).isEmpty());
                }
            };
        }

        private void play(ScriptLine line) {
            if (prompt == null) {
                prompt = fork.open(console, history);
            }
            prompt.accept(line);
        }
    }
}
