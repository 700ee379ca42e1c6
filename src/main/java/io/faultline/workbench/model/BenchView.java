package io.faultline.workbench.model;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.Sheet;
import io.faultline.kernel.Flow;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Snapshot;
import io.faultline.lab.view.UserOutages;
import io.faultline.pool.SpeedHistory;
import io.faultline.rehearsal.guidance.TaskWait;
import io.faultline.simulation.ExpectedTimers;
import java.util.List;
import java.util.Optional;

/// An attempt as a screen is told about it. What begins with `new` holds only what came since the subscriber's
/// last view; in a full view it holds everything that is in memory, and replaces what the screen had.
///
/// @param seq         1, 2, 3… within the time that the attempt is in memory
/// @param full        the first view of a subscription, and one after history had to be told anew
/// @param pending     what is due, in order
/// @param nextFault   when the next fault of the lab is due, if its time is known yet
/// @param flows       transfers under way, with rate and rest
/// @param speeds      of the volumes on pools, in the last hours
/// @param sheet       how the lab stands; none on a free bench
/// @param newCommands commands carried out, by the numbers that events name as their line
/// @param newConsole  lines typed, and their outcomes
/// @param hiddenSetup the setup whose commands and events are withheld from the learner
public record BenchView(
        AttemptId attempt,
        long seq,
        boolean full,
        SimTime now,
        Pace pace,
        FabricState state,
        List<Recorded<Event>> newEvents,
        List<Snapshot.Pending> pending,
        Optional<SimTime> nextFault,
        List<Flow> flows,
        SpeedHistory speeds,
        Optional<Sheet> sheet,
        List<Notice> notices,
        List<CommandLine> newCommands,
        List<ConsoleEntry> newConsole,
        Optional<HiddenSetup> hiddenSetup,
        UserOutages outages) {
    /// Creates the view of an attempt without a hidden setup.
    public BenchView(
            AttemptId attempt,
            long seq,
            boolean full,
            SimTime now,
            Pace pace,
            FabricState state,
            List<Recorded<Event>> newEvents,
            List<Snapshot.Pending> pending,
            Optional<SimTime> nextFault,
            List<Flow> flows,
            SpeedHistory speeds,
            Optional<Sheet> sheet,
            List<Notice> notices,
            List<CommandLine> newCommands,
            List<ConsoleEntry> newConsole,
            UserOutages outages) {
        this(
                attempt,
                seq,
                full,
                now,
                pace,
                state,
                newEvents,
                pending,
                nextFault,
                flows,
                speeds,
                sheet,
                notices,
                newCommands,
                newConsole,
                Optional.empty(),
                outages);
    }

    public BenchView {
        pending = ExpectedTimers.of(state, pending);
    }

    /// Returns whether changes, which may include the submission, cannot be saved at the moment.
    public boolean isSavingDelayed() {
        return notices.stream().anyMatch(notice -> notice.kind() == Notice.Kind.JOURNAL_LATE);
    }

    /// Returns whether a later try has taken the place of this one.
    public boolean isReplaced() {
        return notices.stream().anyMatch(notice -> notice.kind() == Notice.Kind.REPLACED);
    }

    /// Returns whether a script holds the prompt without asking a question.
    public boolean isScriptBusy() {
        return notices().stream()
                .anyMatch(notice -> notice.kind() == Notice.Kind.WAITING || notice.kind() == Notice.Kind.RUNNING);
    }

    /// Returns what is due in the simulation.
    public TaskWait.Agenda agenda() {
        return new TaskWait.Agenda(now(), pending(), nextFault());
    }
}
