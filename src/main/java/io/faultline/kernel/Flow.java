package io.faultline.kernel;

import java.util.List;

/// A transfer under way. Progress is derived: `remaining` bytes at `since`, falling at `rate` from there.
///
/// @param shares     of each byte, how much takes the resource at the same place: 1 for all of it
/// @param cap        bytes a second that it can use at most
/// @param generation grows with each new rate; 0 before the first
public record Flow(
        long id,
        List<Long> resources,
        List<Double> shares,
        double cap,
        Object whenDone,
        double remaining,
        SimTime since,
        double rate,
        int generation,
        long cause,
        int line) {

    public double remainingAt(SimTime now) {
        return remaining(remaining, rate, now.microsSince(since));
    }

    static double remaining(double bytes, double rate, long elapsedMicros) {
        return Math.max(0, bytes - rate * elapsedMicros / 1e6);
    }

    /// Bytes a second that it puts on a link or a disk.
    public double rateOn(long resource) {
        int at = resources.indexOf(resource);
        return at < 0 ? 0 : rate * shares.get(at);
    }

    /// Bytes that it sends while the link that it uses most carries one: 1, unless each byte is only partly there.
    double gain() {
        double most = 0;
        for (double share : shares) {
            most = Math.max(most, share);
        }
        return most > 0 ? 1 / most : 1;
    }
}
