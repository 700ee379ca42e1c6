package io.faultline.ui.lab.migration;

import io.faultline.fabric.migration.Migration;
import io.faultline.fabric.migration.MigrationType;
import io.faultline.ui.fabric.text.Amounts;
import io.faultline.ui.fabric.view.MigrationView;
import io.faultline.units.Units;
import io.faultline.workbench.model.BenchView;
import java.util.Optional;

/// A migration as traffic on the wire: which pass, what is left of it, how fast.
public final class MigrationViews {
    private static final double FAST = 4e8;
    private static final double SLOW = 1e8;

    private MigrationViews() {}

    public static MigrationView of(BenchView view, Migration move) {
        Optional<Sending> sending = Sending.of(view, move);
        return new MigrationView(
                move.id(),
                move.from().name(),
                move.to().name(),
                network(view, move),
                text(move, sending),
                speed(move, sending));
    }

    private static String network(BenchView view, Migration move) {
        return move.wire().networks().stream()
                .findFirst()
                .map(id -> view.state().network(id).clusterName())
                .orElse("");
    }

    private static String text(Migration move, Optional<Sending> sending) {
        double left = sending.map(Sending::left).orElse(0.0);
        return switch (move.phase()) {
            case QUEUED -> "queued";
            case SET_UP -> "connecting";
            case MIRRORING -> "disks, " + Units.size(left) + " left";
            case COPYING -> "pass " + move.pass() + ", " + Amounts.pages(left) + " pages left";
            case BLACKOUT ->
                sending.isPresent() ? "paused, " + Amounts.pages(left) + " pages left" : "paused, switching hosts";
            case SAVING -> "saving, " + Units.size(left) + " left";
            case RESTORING -> "restoring, " + Units.size(left) + " left";
            case STOPPING -> "stopping";
        };
    }

    /// A quick migration does not use the wire, it goes by the volume.
    private static int speed(Migration move, Optional<Sending> sending) {
        if (move.isQueued() || move.type() == MigrationType.QUICK) {
            return 0;
        }
        double rate = sending.map(Sending::rate).orElse(0.0);
        return rate > FAST ? 3 : rate > SLOW ? 2 : 1;
    }
}
