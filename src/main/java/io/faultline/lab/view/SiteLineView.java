package io.faultline.lab.view;

import io.faultline.fabric.network.SiteLine;
import io.faultline.fabric.state.FabricState;
import java.util.Map;
import java.util.TreeMap;

/// The line between two sites. Public API of every lab, as [LabView] is.
///
/// @param up      anything gets through
/// @param speed   Mbit/s each way, now; endless when only the ports limit it, 0 when it is lost
/// @param latency milliseconds there and back
/// @param loss    packets of 100 that are lost
/// @param healthy whether it is up, and no fault degrades it
public record SiteLineView(boolean up, double speed, long latency, long loss, boolean healthy) {

    /// By the names of both sites, whichever is said first.
    static Map<String, Map<String, SiteLineView>> all(FabricState state) {
        Map<String, Map<String, SiteLineView>> all = new TreeMap<>();
        for (SiteLine line : state.places().lines()) {
            String one = line.one().name();
            String other = line.other().name();
            SiteLineView view = of(line);
            all.computeIfAbsent(one, site -> new TreeMap<>()).put(other, view);
            all.computeIfAbsent(other, site -> new TreeMap<>()).put(one, view);
        }
        return all;
    }

    private static SiteLineView of(SiteLine line) {
        double speed = line.speed() == SiteLine.UNLIMITED ? Double.POSITIVE_INFINITY : line.speed() * 8 / 1e6;
        return new SiteLineView(
                line.up(), speed, line.line().latencyMillis(), line.line().lossPercent(), line.isWhole());
    }
}
