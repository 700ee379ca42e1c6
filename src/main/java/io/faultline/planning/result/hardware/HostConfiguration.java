package io.faultline.planning.result.hardware;

import io.faultline.advisor.TargetHardware;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The hardware of a design that was sized for a target.
///
/// @param summary such as `4 hosts of 768 GB`
/// @param rows the text for each label, in the order of display
/// @param utilization the limiting resource first
/// @param headroomNote names the resources that fit with little to spare
/// @param asTarget the target that fixes this configuration, as a starting point for editing it
public record HostConfiguration(
        int primaryHosts,
        String summary,
        Map<String, String> rows,
        List<ResourceUse> utilization,
        Optional<String> headroomNote,
        TargetHardware asTarget) {

    /// Returns the resource that runs out first as the workload grows; empty if no demand is known.
    public Optional<ResourceUse> limitingResource() {
        return utilization.stream().findFirst();
    }
}
