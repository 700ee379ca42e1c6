package io.faultline.ui.lab.inspector;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Aside;
import io.faultline.ui.lab.migration.CopyCard;
import io.faultline.ui.lab.migration.MigrationCard;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.view.Aid;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The cards beside the map: the selected object, operations in progress, quorum and saved scripts. Without a card to
/// show, it is hidden.
public final class Inspector extends Aside implements Pane {
    private final Bench bench;
    private final QuorumCards quorum;
    private final MigrationCard migration;
    private final CopyCard copy;
    private final List<Pane> cards;
    private @Nullable Glance last;
    private boolean quorumRequested;

    /// Whether a cluster had no quorum in the last view. A loss opens the quorum card once.
    private boolean quorumLost;

    /// Whether the card is open only because of that loss.
    private boolean openForLoss;

    public Inspector(Bench bench, Attempt attempt) {
        this.bench = bench;
        addClassName("inspector");
        getElement().setAttribute("tabindex", "0");
        quorum = new QuorumCards(bench, attempt, this::closeQuorum);
        migration = new MigrationCard(bench);
        copy = new CopyCard(bench);
        cards = List.of(
                new ThingCard(bench),
                new UpdatingCard(bench, attempt.startsAt()),
                migration,
                copy,
                quorum,
                new ScriptsCard(bench));
        cards.forEach(card -> add((Component) card));
        setVisible(false);
    }

    /// Sets whether quorum is the subject. A loss of quorum and a selected witness show its card in any case.
    public void requestQuorum(boolean requested) {
        quorumRequested = requested;
        refresh();
    }

    /// Closes the reports of finished migrations. Each returns when its VM is selected.
    public void closeReports() {
        migration.closeReport();
        copy.closeReport();
    }

    private void closeQuorum() {
        openForLoss = false;
        requestQuorum(false);
        if (isWitnessSelected()) {
            bench.select(Optional.empty());
        }
    }

    private boolean isWitnessSelected() {
        return bench.selected().filter(thing -> thing.kind().equals("witness")).isPresent();
    }

    private void refresh() {
        Glance glance = last;
        if (glance != null) {
            show(glance);
        }
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        var clusters = glance.view().state().clusters();
        boolean lost = clusters.stream().anyMatch(cluster -> !cluster.up());
        if (lost != quorumLost) {
            quorumLost = lost;
            openForLoss = lost;
        }
        quorum.setVisible(!clusters.isEmpty() && (quorumRequested || openForLoss || isWitnessSelected()));
        cards.forEach(card -> card.show(glance));
        setVisible(bench.allows(Aid.MAP) && getChildren().anyMatch(Component::isVisible));
    }

    @Override
    public void pass(Glance later) {
        last = later;
        cards.forEach(card -> card.pass(later));
    }
}
