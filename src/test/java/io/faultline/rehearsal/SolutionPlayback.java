package io.faultline.rehearsal;

import io.faultline.fabric.event.Event;
import io.faultline.fabric.state.FabricState;
import io.faultline.grading.Answered;
import io.faultline.grading.Sheet;
import io.faultline.kernel.Recorded;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.simulation.FabricSimulation;
import io.faultline.workbench.model.JournalLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A solution file of a shipped lab, played once: the journal that a learner would have left, and the results on
/// the way.
@NullMarked
public final class SolutionPlayback {

    private final List<JournalLine> journal = new ArrayList<>();
    private final List<Sheet> sheets = new ArrayList<>();
    private final Stage stage;
    private boolean started;
    private int lastNumber = -1;

    /// Plays a solution such as `golden.yaml`.
    public SolutionPlayback(Play play, String name) {
        var simulation = FabricSimulation.start(
                play.lab().fabric(play.variant()), play.lab().simulationSeed(play.variant()));
        stage = new Stage(simulation, Optional.of(play), new Witness() {
                    @Override
                    public void saw(Recorded<Event> event, FabricState state) {}

                    @Override
                    public void given(int number, String line) {
                        record(number, line, simulation.now());
                    }
                })
                .announcing();
        started = true;
        LabSolution solution =
                LabSolution.read(LabLibrary.shipped().folder(play.lab().id()), name, play.lab());
        LabRun run = LabRun.on(play, stage);
        sheets.add(run.grader().sheet());
        for (Move move : solution.moves()) {
            run.make(move);
            Sheet sheet = run.grader().sheet();
            if (move instanceof Move.Said said) {
                said.answers().keySet().stream()
                        .flatMap(check -> sheet.answer(check).stream())
                        .filter(Answered::isGiven)
                        .forEach(answer ->
                                add(stage.now(), JournalLine.Kind.ANSWER, answer.checkId() + "=" + answer.given()));
            } else if (move instanceof Move.Skip skip) {
                add(stage.now(), JournalLine.Kind.SKIP, skip.check());
            }
            sheets.add(sheet);
        }
    }

    /// Returns the shipped labs that have a mode and a reference solution.
    public static List<String> labs(Mode mode) {
        LabLibrary library = LabLibrary.shipped();
        return library.ids().stream()
                .filter(id -> library.lab(id).modes().contains(mode)
                        && !library.lab(id).isIncident()
                        && solutions(id).contains("golden.yaml"))
                .toList();
    }

    public static List<String> solutions(String lab) {
        return LabLibrary.shipped().folder(lab).list(LabSolution.FOLDER);
    }

    /// A fault of the lab is reported twice, and is not in a journal.
    private void record(int number, String line, SimTime now) {
        if (started && number == lastNumber) {
            journal.removeLast();
        } else if (started) {
            add(now, JournalLine.Kind.COMMAND, line);
        }
        lastNumber = number;
    }

    private void add(SimTime at, JournalLine.Kind kind, String text) {
        journal.add(JournalLine.of(journal.size() + 1L, at, kind, text));
    }

    public List<JournalLine> journal() {
        return List.copyOf(journal);
    }

    /// Returns the results at the start and after each move.
    public List<Sheet> sheets() {
        return List.copyOf(sheets);
    }

    public SimTime end() {
        return stage.now();
    }
}
