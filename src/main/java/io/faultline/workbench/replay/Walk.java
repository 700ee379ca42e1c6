package io.faultline.workbench.replay;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Mark;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Written;
import java.util.function.Consumer;

/// One way through a journal: its lines in order, and where a stretch begins, what stands from before.
final class Walk {
    private final Run run;
    private final Written written;
    private final Consumer<JournalLine> take;
    private int line;
    private int stretch;

    /// @param take does a line again
    Walk(Run run, Written written, Consumer<JournalLine> take) {
        this.run = run;
        this.written = written;
        this.take = take;
    }

    void to(Mark mark) {
        while (stretch < written.stretches().size()
                && written.stretches().get(stretch).firstMark() <= mark.number()) {
            begin(written.stretches().get(stretch++));
        }
        lines(mark.lines(), mark.at());
        run.advanceTo(mark.at());
        run.keepSnapshot();
    }

    void toEnd() {
        while (stretch < written.stretches().size()) {
            begin(written.stretches().get(stretch++));
        }
        lines(Long.MAX_VALUE, new SimTime(Long.MAX_VALUE));
    }

    private void begin(Stretch next) {
        lines(next.leftLine(), next.leftAt());
        run.advanceTo(next.leftAt());
        run.keep(next.kept());
    }

    /// The time decides first, because earlier releases miscounted the lines of a journal with a gap.
    private void lines(long last, SimTime until) {
        while (line < written.lines().size()) {
            JournalLine next = written.lines().get(line);
            if (next.at().equals(until) ? next.seq() > last : next.at().isAfter(until)) {
                return;
            }
            line++;
            take.accept(next);
        }
    }
}
