package io.faultline.ui.lab.map;

import io.faultline.fabric.HostId;
import io.faultline.fabric.host.Host;
import io.faultline.fabric.replica.Replication;
import io.faultline.fabric.state.FabricState;
import io.faultline.lab.view.LabView;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.ReplicaArrowView;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.words.ReplicaWords;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.LearnerView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Hyper-V Replica on the map: one arrow for all VMs that one host or cluster replicates to another.
@NullMarked
final class ReplicaArrows {
    /// From the best to the worst.
    private static final List<Mark> HEALTH = List.of(Mark.UP, Mark.OFF, Mark.BOOTING, Mark.DOWN);

    private ReplicaArrows() {}

    /// Returns the arrows, without the age of a copy while a question asks for the data loss.
    static @Nullable SortedMap<String, ReplicaArrowView> of(BenchView view, LearnerView viewer) {
        FabricState state = view.state();
        SortedMap<String, List<Replication>> bySides = new TreeMap<>();
        for (Replication replication : state.replicas().current()) {
            if (replication.isWhole()) {
                String sides = side(state, state.vm(replication.primary()).owner()) + " to "
                        + side(state, state.vm(replication.replica()).owner());
                bySides.computeIfAbsent(sides, _ -> new ArrayList<>()).add(replication);
            }
        }
        if (bySides.isEmpty()) {
            return null;
        }
        boolean showsAge = !viewer.isAskedNow("replica.data-loss");
        SortedMap<String, ReplicaArrowView> views = new TreeMap<>();
        bySides.forEach((sides, all) -> views.put(sides, arrow(view, all, showsAge)));
        return views;
    }

    private static String side(FabricState state, HostId host) {
        return state.isNode(host) ? state.clusterOf(host).id().name() : host.name();
    }

    private static ReplicaArrowView arrow(BenchView view, List<Replication> all, boolean showsAge) {
        Replication worst = all.stream()
                .max(Comparator.comparingInt((Replication one) -> HEALTH.indexOf(
                                ReplicaWords.health(one, view.now()).mark()))
                        .thenComparing(one -> !ReplicaWords.isCovered(one))
                        .thenComparingDouble(one -> one.log().behind(view.now())))
                .orElseThrow();
        Host from = view.state().host(view.state().vm(worst.primary()).owner());
        Host to = view.state().host(view.state().vm(worst.replica()).owner());
        Optional<String> obstacle = findObstacle(view.state(), from, to);
        StateView health = ReplicaWords.health(worst, view.now());
        long alike = all.stream()
                .filter(one -> ReplicaWords.health(one, view.now()).mark() == health.mark())
                .count();
        String vms = all.size() == 1
                ? worst.primary().title()
                : (alike < all.size() ? alike + " of " : "") + all.size() + " VMs";
        String subject = all.size() == 1 ? "" : worst.primary().title() + ": ";
        List<String> details = new ArrayList<>();
        if (worst.failover() != null) {
            details.add(subject + "Failed over to " + to.id());
            boolean runsTwice = LabView.isOnline(view.state(), view.state().vm(worst.primary()))
                    && LabView.isOnline(view.state(), view.state().vm(worst.replica()));
            details.add(runsTwice ? "It runs twice, with diverging data" : "Its changes are not replicated");
            all.stream()
                    .filter(other -> other.failover() == null)
                    .max(Comparator.comparingDouble(other -> other.log().behind(view.now())))
                    .flatMap(other -> describeCopy(other, view, true, showsAge))
                    .ifPresent(details::add);
        } else {
            boolean flows = worst.isReplicating() && worst.tries() == 0;
            obstacle.or(() -> Optional.of(subject
                                    + (worst.isReplicating() && worst.tries() > 0
                                            ? "Retrying"
                                            : ReplicaWords.stage(worst)))
                            .filter(_ -> !flows))
                    .ifPresent(details::add);
            describeCopy(worst, view, all.size() > 1, showsAge).ifPresent(details::add);
        }
        boolean broken = obstacle.isPresent() || worst.failover() != null || health.mark() == Mark.DOWN;
        // Hyper-V notices an obstacle only at the next cycle.
        String word =
                obstacle.isPresent() && health.mark() == Mark.UP ? "health still Normal" : "health " + health.word();
        Mark mark = broken && health.mark() == Mark.UP ? Mark.BOOTING : health.mark();
        return new ReplicaArrowView(
                from.id().name(),
                to.id().name(),
                vms,
                broken ? StateView.cut(mark, word) : StateView.of(mark, word),
                details);
    }

    private static Optional<String> findObstacle(FabricState state, Host from, Host to) {
        if (!from.isRunning() || !to.isRunning()) {
            return Optional.of((from.isRunning() ? to : from).id() + " is down");
        }
        return state.places()
                .between(from.site(), to.site())
                .filter(line -> !line.up())
                .map(_ -> "The WAN link is down");
    }

    private static Optional<String> describeCopy(
            Replication replication, BenchView view, boolean several, boolean showsAge) {
        if (!replication.seeded()) {
            return Optional.of(several ? replication.primary().title() + " has no copy yet" : "No copy yet");
        }
        long micros = Math.round(replication.log().behind(view.now())) * 1_000_000;
        return Optional.of((several ? replication.primary().title() + " is " : "The copy is ") + Amounts.passed(micros)
                        + " behind")
                .filter(_ -> showsAge);
    }
}
