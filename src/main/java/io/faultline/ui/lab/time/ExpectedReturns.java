package io.faultline.ui.lab.time;

import io.faultline.fabric.VmId;
import io.faultline.kernel.SimTime;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.model.BenchView;
import java.time.LocalTime;
import java.util.Map;
import java.util.stream.Collectors;

/// When VMs that are down will be online again, as the timeline draws it.
public final class ExpectedReturns {
    private ExpectedReturns() {}

    /// Returns the times of day that are known. A VM that may not fit into the remaining memory has none.
    public static Map<VmId, String> of(BenchView view, LocalTime startsAt) {
        return Forecast.of(view.state(), view.pending()).answers.entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> view.state().vm(entry.getKey()).id(),
                        entry -> Moments.timeOfDay(new SimTime(entry.getValue()), startsAt)));
    }
}
