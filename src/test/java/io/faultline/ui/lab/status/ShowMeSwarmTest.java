package io.faultline.ui.lab.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.Sweep;
import io.faultline.advisor.Advisor;
import io.faultline.blueprint.Blueprints;
import io.faultline.console.Shell;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.RunningCluster;
import io.faultline.simulation.SwarmStates;
import io.faultline.ui.flows.AbstractBrowserlessFlow;
import io.faultline.ui.flows.SimulatedBrowser;
import io.faultline.ui.lab.BenchScreen;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.sandbox.Prepared;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/// Plays Show me in real sandboxes at random moments, and reads the result from the history of the attempt.
/// `-Dfirst=N` draws other moments.
@NullMarked
class ShowMeSwarmTest extends AbstractBrowserlessFlow {
    private final Workbench workbench;

    ShowMeSwarmTest(ApplicationContext beans) {
        super(beans);
        workbench = beans.getBean(Workbench.class);
    }

    @Test
    void noForecastDiffersFromItsShowMe() {
        SimulatedBrowser learner = newLearner("Swarm").open("/?free");
        List<String> blueprints = Blueprints.names().stream()
                .filter(name -> !Blueprints.shipped(name).state().vms().isEmpty())
                .toList();
        Set<String> seen = new TreeSet<>();
        var all = new SoftAssertions();
        long first = Long.getLong("first", 1);
        for (long seed = first; seed < first + Sweep.of(25, 1_000); seed++) {
            var random = new SplittableRandom(seed);
            String blueprint = blueprints.get(random.nextInt(blueprints.size()));
            var prepared = new Prepared("Swarm", Blueprints.text(blueprint), List.of(), SimTime.ZERO);
            AttemptId id = learner.onView(BenchScreen.class, _ -> workbench.open(prepared))
                    .join();
            Attempt attempt = learner.onView(BenchScreen.class, _ -> workbench.enter(id));
            disturb(attempt, seed);

            FabricState state = attempt.look().join().state();
            ResilienceTopic topic = ResilienceTopic.SITUATIONS.get(random.nextInt(ResilienceTopic.SITUATIONS.size()));
            var subject = new StatusUpdater.Subject(
                    RunningCluster.clusters(state).getFirst(), Advisor.shipped(), RunningCluster.NO_REQUIREMENTS);
            Optional<ForecastPlayer> player = state.vms().isEmpty()
                    ? Optional.empty()
                    : ForecastPlayer.prepare(attempt, subject, topic, () -> {});
            if (player.isPresent()) {
                while (!player.get().isOver()) {
                    player.get().advance(() -> {});
                }
                var forecast = player.get().forecast();
                all.assertThat(player.get().observe())
                        .as("Seed %d, %s: %s", seed, blueprint, forecast.commands())
                        .isEqualTo(ObservedOutcome.expectedBy(forecast));
                all.assertThat(player.get().findStart())
                        .as("Seed %d: Take back", seed)
                        .map(point -> point.at())
                        .contains(forecast.start());
                seen.add(
                        forecast.failover().isPresent()
                                ? "manual"
                                : forecast.isSurvived() ? "survived" : "not survived");
            }
            learner.onView(BenchScreen.class, _ -> workbench.deleteSandboxes(List.of(id)));
        }
        all.assertAll();
        assertThat(seen).hasSize(3);
    }

    private static void disturb(Attempt attempt, long seed) {
        for (int act = 0; act < SwarmStates.acts(seed) / 2; act++) {
            var view = attempt.look().join();
            attempt.submit(Shell.print(view.state(), view.now(), SwarmStates.command(view.state(), seed, act)))
                    .join();
            attempt.skipTo(false, view.now().plus(SwarmStates.pause(seed, act))).join();
        }
    }
}
