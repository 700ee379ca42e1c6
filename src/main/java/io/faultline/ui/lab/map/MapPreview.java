package io.faultline.ui.lab.map;

import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Dice;
import io.faultline.kernel.SimTime;
import io.faultline.lab.view.UserOutages;
import io.faultline.law.FirstState;
import io.faultline.pool.SpeedHistory;
import io.faultline.ui.fabric.view.MapView;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.workbench.model.AttemptId;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.model.Pace;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;

/// Draws an environment that has not been started.
public final class MapPreview {

    private MapPreview() {}

    /// Returns the map that a sandbox shows at time zero, for the state of its blueprint.
    public static MapView of(FabricState blueprintState) {
        FabricState state = FirstState.of(blueprintState, new Dice(1));
        var view = new BenchView(
                new AttemptId(1),
                1,
                true,
                SimTime.ZERO,
                Pace.START.paused(),
                state,
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                SpeedHistory.begun(state),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                UserOutages.NONE);
        return MapViews.withEmptySites(Glance.after(null, view), LocalTime.MIDNIGHT);
    }
}
