package io.faultline.workbench.sandbox;

import io.faultline.kernel.SimTime;
import java.util.List;

/// A free bench on a fabric that somebody has described, as it stands after some lines.
///
/// @param lines in the order of their times
/// @param until where its clock stands when it opens
/// @param journaled whether the lines are the canonical commands of a journal, which the console does not show
public record Prepared(String title, String blueprint, List<Line> lines, SimTime until, boolean journaled) {

    public Prepared(String title, String blueprint, List<Line> lines, SimTime until) {
        this(title, blueprint, lines, until, false);
    }

    /// @param text what was typed then
    public record Line(SimTime at, String text) {}

    public Prepared {
        lines = List.copyOf(lines);
    }
}
