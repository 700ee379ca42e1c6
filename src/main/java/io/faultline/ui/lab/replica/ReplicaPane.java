package io.faultline.ui.lab.replica;

import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.SeenPane;
import io.faultline.workbench.Attempt;
import org.jspecify.annotations.Nullable;

/// What is shipped to another place, what would be lost without the first, and how one fails over.
public final class ReplicaPane extends SeenPane {
    private final Bench bench;
    private final Attempt attempt;
    private @Nullable ReplicaPage page;

    public ReplicaPane(Bench bench, Attempt attempt) {
        this.bench = bench;
        this.attempt = attempt;
        addClassName("replica-pane");
    }

    @Override
    protected void goOn(Glance later) {
        ReplicaPage made = page;
        if (made != null) {
            made.pass(later);
        }
    }

    /// Made when somebody first looks: most never do.
    @Override
    protected void draw(Glance glance) {
        ReplicaPage made = page;
        if (made == null) {
            made = new ReplicaPage(bench, attempt.startsAt());
            page = made;
            add(made);
        }
        made.show(glance);
    }
}
