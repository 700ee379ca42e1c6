package io.faultline.grading;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Scene;
import io.faultline.lab.Variant;
import io.faultline.lab.view.LabView;
import java.time.LocalTime;
import java.util.Map;

/// Records the events of an acceptance test for functions such as `happened` and `downtime`.
public final class TestHistory {
    private final Chronicle chronicle;
    private final LabViewCache views;
    private FabricState state;

    /// Starts recording.
    ///
    /// @param moments the views that `at` returns
    public TestHistory(FabricState start, SimTime now, Variant variant, Map<String, LabView> moments) {
        chronicle = new Chronicle(start, now, moments);
        views = new LabViewCache(variant);
        state = start;
    }

    /// Records an event, given the state after it.
    public void accept(Recorded<Event> entry, FabricState after) {
        chronicle.see(entry, after, Moment.of(entry, state, after, views, LocalTime.MIDNIGHT, false));
        state = after;
    }

    /// Returns the values for expressions in the current state.
    public Scene scene(FabricState current, SimTime now) {
        chronicle.passTo(now);
        return new Scene(views.values(current, now), chronicle);
    }
}
