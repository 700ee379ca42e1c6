package io.faultline.kernel;

import java.util.List;

/// Progressive filling over one connected part: all unfrozen transfers grow alike until a link is full or a transfer
/// reaches its cap; those freeze, the rest grow on. Each round freezes at least one, so it ends. What grows alike is
/// what each puts on the link that it uses most: a compressed transfer takes its part of the wire, and sends more by
/// it.
final class FairShares {
    private FairShares() {}

    /// Sets [ActiveFlow#fairRate] of each flow. Sums are formed in the order of the flows, so that order is part of
    /// the result.
    ///
    /// @param links all that the flows use, each with its capacity
    static void calculate(List<ActiveFlow> part, List<SharedLink> links) {
        for (SharedLink link : links) {
            link.free = Math.max(0, link.capacity);
            link.growing = 0;
            link.growth = 0;
        }
        ActiveFlow[] open = part.toArray(new ActiveFlow[0]);
        double lowestCap = Double.MAX_VALUE;
        for (ActiveFlow flow : open) {
            lowestCap = Math.min(lowestCap, flow.capLevel);
            for (int use = 0; use < flow.links.length; use++) {
                flow.links[use].growing++;
                flow.links[use].growth += flow.shares[use] * flow.gain;
            }
        }
        double level = 0;
        for (int count = open.length; count > 0; ) {
            double next = nextLevel(links, level, lowestCap);
            for (SharedLink link : links) {
                link.free -= (next - level) * link.growth;
            }
            level = next;
            lowestCap = Double.MAX_VALUE;
            int kept = 0;
            for (int i = 0; i < count; i++) {
                ActiveFlow flow = open[i];
                if (flow.capLevel <= level || isFull(flow.links, level)) {
                    freeze(flow, level);
                } else {
                    open[kept++] = flow;
                    lowestCap = Math.min(lowestCap, flow.capLevel);
                }
            }
            count = kept;
        }
    }

    private static double nextLevel(List<SharedLink> links, double level, double lowestCap) {
        double next = lowestCap;
        for (SharedLink link : links) {
            if (link.growing > 0) {
                next = Math.min(next, level + Math.max(0, link.free) / link.growth);
            }
        }
        return Math.max(level, next);
    }

    private static void freeze(ActiveFlow flow, double level) {
        flow.fairRate = level * flow.gain;
        for (int use = 0; use < flow.links.length; use++) {
            SharedLink link = flow.links[use];
            link.growing--;
            link.growth = link.growing == 0 ? 0 : link.growth - flow.shares[use] * flow.gain;
        }
    }

    private static boolean isFull(SharedLink[] path, double level) {
        for (SharedLink link : path) {
            if (link.free <= level * 1e-9 + 1e-9) {
                return true;
            }
        }
        return false;
    }
}
