package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.fabric.cluster.Cluster;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import io.faultline.quorum.Formation;
import io.faultline.quorum.QuorumArithmetic;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.fabric.view.StateView;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.NoteBlock;
import io.faultline.ui.lab.words.Moments;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.time.LocalTime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Whether the cluster stands, who votes, how many votes are enough, who lost one and when, and what may still fail.
final class QuorumCard extends Section {

    private final Bench bench;
    private final Runnable ask;
    private final LocalTime startsAt;
    private final Optional<FabricState> initialState;

    private final Runnable close;
    private @Nullable Shown shown;

    /// What it shows; the same again needs no work.
    ///
    /// @param alone     there is no other cluster
    /// @param whole     with all that is known, else one line
    /// @param askingStep the step whose prediction hides the failure tolerance; 0 if it is shown
    private record Shown(
            String cluster,
            boolean alone,
            boolean whole,
            boolean up,
            SimTime since,
            QuorumArithmetic votes,
            QuorumCoins coins,
            int askingStep) {

        boolean foretells() {
            return askingStep == 0;
        }
    }

    /// @param ask what follows when somebody wants to see all of it
    QuorumCard(Bench bench, Attempt attempt, Runnable ask, Runnable close) {
        this.bench = bench;
        this.close = close;

        this.ask = ask;
        this.startsAt = attempt.startsAt();
        this.initialState = attempt.initialState();

        addClassNames("card", "quorum");
        getElement().setAttribute("aria-label", "Quorum");
    }

    void show(Glance glance, Cluster is, boolean whole) {

        FabricState state = glance.view().state();
        QuorumArithmetic votes = Formation.availableVotes(state, is);
        boolean alone = state.clusters().size() == 1;
        Shown now = new Shown(
                is.id().name(),
                alone,
                whole,
                is.up(),
                is.since(),
                votes,
                QuorumCoins.of(state, is),
                bench.view().lastStepPredicting("quorum."));
        if (!now.equals(shown)) {
            shown = now;
            removeAll();
            getElement().setAttribute("aria-label", title(now));
            if (!whole) {
                add(header(now), more(now));
                return;
            }
            Header header = header(now);
            NativeButton away = new NativeButton("×", click -> close.run());
            away.addClassNames("btn", "small", "icon", "quiet", "card-close");
            away.setAriaLabel("Close quorum");
            header.add(away);
            add(
                    header,
                    new CoinRow(now.coins(), votes, now.foretells()),
                    new Paragraph(stands(now)
                            + (now.foretells()
                                    ? words(now.up(), votes)
                                    : "Failure tolerance is hidden until you save the prediction in step "
                                            + now.askingStep() + ".")),
                    new LostVotes(glance, is, now.coins(), startsAt, initialState));
            if (now.coins().setsOneAside() && bench.allows(Aid.EXPLANATIONS)) {
                add(NoteBlock.chip("quorum.voteless-node"));
            }
        }
    }

    /// "CLU1 is down since 10:43:12."
    private String stands(Shown now) {
        String since = now.since().micros() > 0 ? " since " + Moments.timeOfDay(now.since(), startsAt) : "";
        return now.cluster() + (now.up() ? " is up" : " is down") + since + ". ";
    }

    private static String title(Shown now) {
        return now.alone() ? "Quorum" : "Quorum of " + now.cluster();
    }

    private NativeButton more(Shown now) {
        NativeButton more = new NativeButton("Show " + now.cluster(), click -> ask.run());
        more.addClassNames("btn", "small", "quorum-more");
        return more;
    }

    private static Header header(Shown now) {
        Span figure = new Span();
        figure.addClassName("quorum-votes");
        Span held = new Span(Integer.toString(now.votes().held()));
        held.addClassName("quorum-held");
        figure.add(
                held,
                new Span(" of " + now.votes().total() + " votes, " + now.votes().needed() + " required"));
        Div gap = new Div();
        gap.addClassName("grow");
        return new Header(
                new H3(title(now)),
                Things.word(now.up() ? StateView.of(Mark.UP, "Has quorum") : StateView.of(Mark.DOWN, "No quorum")),
                gap,
                figure);
    }

    /// What the figures mean: votes that are lost at once, before anybody can count anew.
    static String words(boolean up, QuorumArithmetic votes) {
        if (!up) {
            int missing = Math.max(0, votes.needed() - votes.held());
            return missing == 0
                    ? "Enough votes are available, but the cluster also needs a node with its latest configuration."
                    : "The Cluster service has stopped on all nodes. "
                            + (missing == 1 ? "One more vote is" : missing + " more votes are")
                            + " required to form the cluster.";
        }
        return switch (votes.spare()) {
            case 0 -> "It cannot tolerate the loss of another vote.";
            case 1 -> "It can tolerate the loss of one vote.";
            case 2 -> "It can tolerate the loss of two votes at once.";
            default -> "It can tolerate the loss of " + votes.spare() + " votes at once.";
        };
    }
}
