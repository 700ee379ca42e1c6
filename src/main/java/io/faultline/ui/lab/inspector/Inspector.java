package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import io.faultline.lab.Step;
import io.faultline.ui.lab.migration.CopyCard;
import io.faultline.ui.lab.migration.MigrationCard;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CardToggle;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.lab.pane.PaneTabs;
import io.faultline.workbench.Attempt;
import java.util.List;
import java.util.function.Predicate;

/// The right pane: votes, the updating run, saved scripts, the selected thing, what moves, and why things are as they
/// are.
public final class Inspector extends Div implements Pane {
    private static final String NOTES = "Simulation notes";

    private final PaneTabs tabs = new PaneTabs("Details");
    private final Bench bench;
    private final Div cards;
    private final WhyTab why;
    private final QuorumCards quorum;
    private final List<Component> details;
    private final List<Pane> panes;
    private boolean stepIsAboutQuorum;
    private boolean quorumIsLost;

    /// @param explains whether causes may be shown; they would answer the open questions of an exam
    public Inspector(Bench bench, Attempt attempt, Predicate<Glance> explains) {
        this.bench = bench;
        addClassName("inspector");
        quorum = new QuorumCards(bench, attempt);
        ThingCard thing = new ThingCard(bench);
        UpdatingCard updating = new UpdatingCard(bench, attempt.startsAt());
        ScriptsCard scripts = new ScriptsCard(bench);
        MigrationCard migration = new MigrationCard(bench);
        CopyCard copy = new CopyCard(bench);
        why = tabs.tab("Why", new WhyTab(bench, attempt.startsAt(), explains));
        tabs.tab("Events", new EventTab(attempt, this::why, explains));
        tabs.tab(NOTES, new LedgerTab(bench));
        panes = List.of(quorum, updating, scripts, thing, migration, copy, tabs);
        details = List.of(updating, thing, migration, copy);
        cards = new Div(quorum, updating, migration, copy, thing, scripts);
        cards.addClassName("inspector-cards");
        add(cards, tabs);
    }

    /// Shows the chain of causes of one event.
    public void why(long seq) {
        if (seq < 0) {
            return; // kept from before an upgrade: its causes are not known any more
        }
        tabs.choose("Why");
        why.ask(seq);
    }

    /// Shows the chain of causes without taking the focus.
    public void revealCauses(long seq) {
        tabs.reveal("Why");
        why.ask(seq);
    }

    @Override
    public void show(Glance glance) {
        cards.setVisible(bench.showsMap());
        tabs.offer(NOTES, bench.showsExplanations());
        panes.forEach(pane -> pane.show(glance));
        quorumIsLost = glance.view().state().clusters().stream().anyMatch(cluster -> !cluster.up());
        collapseUnneededCards();
    }

    /// Expands the cards that the step needs, and collapses the others.
    public void adaptTo(Step step) {
        stepIsAboutQuorum = QuorumTopic.isIn(step);
        collapseUnneededCards();
    }

    private void collapseUnneededCards() {
        boolean needed = stepIsAboutQuorum || quorumIsLost;
        quorum.collapseByDefault(!needed || details.stream().anyMatch(CardToggle::isExpanded));
    }

    @Override
    public void pass(Glance later) {
        panes.forEach(pane -> pane.pass(later));
    }
}
