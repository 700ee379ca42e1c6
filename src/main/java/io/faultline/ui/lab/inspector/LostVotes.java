package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.fabric.HostId;
import io.faultline.fabric.Witness;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.lab.inspector.QuorumCoins.Coin;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.model.HiddenSetup;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// The votes that do not count: since when, and why; those that went together are told together.
final class LostVotes extends UnorderedList {
    private static final int MOST = 6;

    /// What the voters in one line have in common.
    ///
    /// @param inTotal whether their votes are still part of the total, although they cannot be cast
    private record Reason(VoteLosses.Loss loss, boolean inTotal) {}

    LostVotes(
            Glance glance, Cluster cluster, QuorumCoins coins, LocalTime startsAt, Optional<FabricState> initialState) {
        addClassName("lost-votes");
        FabricState state = glance.view().state();
        var lost = coins.coins().stream().filter(coin -> !coin.counts()).toList();
        setVisible(!lost.isEmpty());
        if (lost.isEmpty()) {
            return;
        }
        FabricState start = glance.view()
                .hiddenSetup()
                .map(HiddenSetup::state)
                .or(() -> initialState)
                .orElse(state);
        VoteLosses losses = VoteLosses.of(start, state, cluster, glance.events());
        SequencedMap<Reason, List<String>> together = new LinkedHashMap<>();
        for (Coin coin : lost) {
            together.computeIfAbsent(new Reason(loss(cluster, losses, coin), coin.votes() > 0), _ -> new ArrayList<>())
                    .add(coin.node());
        }
        together.entrySet().stream().limit(MOST).forEach(entry -> add(line(entry, startsAt)));
        int shown = together.sequencedValues().stream()
                .limit(MOST)
                .mapToInt(List::size)
                .sum();
        if (shown < lost.size()) {
            Span more = new Span("and " + (lost.size() - shown) + " more");
            more.addClassName("lost-why");
            add(new ListItem(more));
        }
    }

    private static VoteLosses.Loss loss(Cluster cluster, VoteLosses losses, Coin coin) {
        Witness witness = cluster.quorum().witness();
        if (!coin.isNode() && witness != null) {
            return losses.ofWitness(witness);
        }
        HostId id = cluster.nodes().stream()
                .filter(node -> node.name().equals(coin.node()))
                .findFirst()
                .orElseThrow();
        return losses.of(id);
    }

    private static ListItem line(Map.Entry<Reason, List<String>> lost, LocalTime startsAt) {
        VoteLosses.Loss loss = lost.getKey().loss();
        Span who = new Span(Amounts.names(lost.getValue()));
        who.addClassName("lost-who");
        Optional<String> time = loss.since().map(at -> Moments.timeOfDay(new SimTime(at), startsAt));
        Span when = new Span(
                lost.getKey().inTotal()
                        ? "vote unavailable" + time.map(at -> " since " + at).orElse("")
                        : time.map(at -> "vote removed from the total at " + at)
                                .orElse("has had no vote since the start"));
        when.addClassName("lost-when");
        Span why = new Span(loss.because());
        why.addClassName("lost-why");
        return new ListItem(who, when, why);
    }
}
