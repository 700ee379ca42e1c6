package io.faultline.workbench.live;

import io.faultline.kernel.SimTime;
import io.faultline.workbench.model.JournalLine;
import io.faultline.workbench.model.Notice;
import io.faultline.workbench.model.Notice.Kind;
import io.faultline.workbench.model.Stretch;
import io.faultline.workbench.model.Written;
import io.faultline.workbench.replay.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// What an attempt has to say about itself, newest last; of each kind only the newest, but for our own faults.
public final class Notices {
    static final String REPLACED = "A later try has replaced this one, which is now read-only.";

    private static final int MOST = 8;

    private final List<Notice> open = new ArrayList<>();
    private BooleanSupplier submissionStored = () -> true;

    void add(Kind kind, SimTime at, String text) {
        if (kind != Kind.OUR_FAULT) {
            drop(kind);
        }
        open.add(new Notice(kind, at, text));
        if (open.size() > MOST) {
            open.removeFirst();
        }
    }

    /// Explains why a loaded attempt may differ from what the learner last saw.
    void loaded(Written written, BooleanSupplier submissionStored) {
        this.submissionStored = submissionStored;
        Optional<String> gaps = LostWorkText.ofGaps(written.lines());
        gaps.ifPresent(text -> add(Kind.WORK_LOST, SimTime.ZERO, text));
        written.last()
                .filter(stretch -> gaps.isEmpty() && written.lines().size() == stretch.leftLine())
                .ifPresent(stretch -> upgraded(
                        stretch, written.lines().stream().anyMatch(line -> line.kind() == JournalLine.Kind.HAND_IN)));
    }

    /// Until something is done in the new stretch.
    private void upgraded(Stretch stretch, boolean submitted) {
        add(
                Kind.UPGRADED,
                stretch.leftAt(),
                submitted
                        ? "Faultline has been updated, and some actions in this attempt now have different results. "
                                + "The attempt keeps the points that it earned."
                        : "Faultline has been updated, and some of your earlier actions now have different "
                                + "results. You continue where you left off and keep all points already earned.");
    }

    void unwatched(SimTime at) {
        add(Kind.PAUSED_UNWATCHED, at, "The clock was paused because the lab was not open in a browser.");
    }

    void ourFault(SimTime at) {
        add(
                Kind.OUR_FAULT,
                at,
                "The simulation is paused because the next event causes an internal error. The error "
                        + "has been logged, and your work is saved.");
    }

    /// Replaces the notice of a kind, or removes it.
    ///
    /// @return whether that changed anything
    boolean set(Kind kind, Optional<Notice> next) {
        if (next.isEmpty()) {
            return open.removeIf(notice -> notice.kind() == kind);
        }
        if (open.contains(next.get())) {
            return false;
        }
        add(kind, next.get().at(), next.get().text());
        return true;
    }

    void drop(Kind kind) {
        open.removeIf(notice -> notice.kind() == kind);
    }

    boolean has(Kind kind) {
        return open.stream().anyMatch(notice -> notice.kind() == kind);
    }

    List<Notice> open(Run run, boolean journalLate) {
        List<Notice> all = new ArrayList<>(open);
        if (journalLate && !(run.isHandedIn() && submissionStored.getAsBoolean())) {
            all.add(new Notice(
                    Kind.JOURNAL_LATE,
                    run.now(),
                    "Your changes cannot be saved at the moment. Faultline keeps retrying."));
        }
        return List.copyOf(all);
    }
}
