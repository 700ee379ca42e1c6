package io.faultline.rehearsal.incident;

import io.faultline.blueprint.ScriptLine;
import io.faultline.console.ConsoleOptions;
import io.faultline.grading.AcceptanceReport;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentDraw;
import io.faultline.lab.reader.IncidentLabs;
import io.faultline.lab.view.LabView;
import io.faultline.rehearsal.Entry;
import io.faultline.rehearsal.Play;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.Stage;
import io.faultline.source.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An incident that is played at the learner's prompt, without a browser.
public final class IncidentRun {
    private final Rehearsal rehearsal;
    private final ConsoleOptions console;
    private final List<Problem> errors = new ArrayList<>();
    private boolean repairAttempted;

    /// Runs the setup of a drawn incident.
    public IncidentRun(Play play) {
        rehearsal = Rehearsal.of(play);
        console = play.consoleOptions();
    }

    /// Returns a draw as a learner plays it in practice.
    public static Play playOf(Lab series, IncidentDraw draw) {
        return Play.of(IncidentLabs.forDraw(series, draw), draw.seed(), Mode.CHALLENGE);
    }

    /// Runs a line and returns its output, including errors.
    ///
    /// @throws io.faultline.source.ProblemException if the line is invalid
    public String run(ScriptLine line) {
        int before = rehearsal.run().entries().size();
        rehearsal.play(line);
        List<String> output = new ArrayList<>();
        rehearsal.run().entries().stream().skip(before).forEach(entry -> {
            switch (entry) {
                case Entry.Answered answered -> output.add(answered.rows().text());
                case Entry.Said said -> output.add(said.text());
                case Entry.Refused refused -> {
                    String text =
                            console.disclose(refused.refusals().getFirst()).text();
                    output.add("Error: " + text);
                    ScriptLine failed = refused.line();
                    errors.add(new Problem(
                            failed.file(),
                            failed.line(),
                            failed.command(),
                            "'" + failed.command() + "' fails: " + text,
                            "Correct the command, or add 'settle' before it."));
                }
                case Entry.Happened _ -> {}
            }
        });
        return String.join("\n", output);
    }

    /// Returns the verdict of **Check my fix**.
    public AcceptanceReport check() {
        return stage().previewAcceptance();
    }

    /// Returns whether no part was repaired on a wrong guess.
    public boolean isUnaided() {
        return stage().grader().orElseThrow().sheet().hints().isEmpty();
    }

    /// Returns a sentence for each reason why this run is not an unaided solution.
    public List<String> shortcomings(AcceptanceReport report) {
        List<String> reasons = new ArrayList<>();
        report.tests().stream()
                .filter(test -> !test.hasPassed())
                .forEach(test -> reasons.add("Failed: " + test.title() + " " + test.observed()));
        report.damage().forEach(damage -> reasons.add("Damage (" + damage.id() + "): " + damage.text()));
        report.violations().forEach(violation -> reasons.add("Violated: " + violation));
        if (!isUnaided()) {
            reasons.add("Repair-Fault named a part that was not faulty.");
        }
        return reasons;
    }

    public Stage stage() {
        return rehearsal.stage();
    }

    void attemptRepair(List<ScriptLine> script) {
        repairAttempted = true;
        script.forEach(this::run);
    }

    boolean isRepairAttempted() {
        return repairAttempted;
    }

    List<Problem> errors() {
        return List.copyOf(errors);
    }

    Optional<LabView.VmView> findVm(String name) {
        return Optional.ofNullable(
                LabView.of(rehearsal.state(), rehearsal.now()).vms().get(name));
    }

    void turnOff(String name) {
        rehearsal.settle();
        findVm(name)
                .ifPresent(vm ->
                        run(ScriptLine.of("Stop-VM '" + name + "' -ComputerName " + vm.owner() + " -TurnOff -Force")));
        rehearsal.settle();
    }

    void remove(String name) {
        findVm(name).ifPresent(vm -> {
            if (vm.clustered()) {
                run(ScriptLine.of(
                        "Remove-ClusterGroup '" + name + "' -Cluster " + vm.owner() + " -RemoveResources -Force"));
            }
            run(ScriptLine.of("Remove-VM '" + name + "' -ComputerName " + vm.owner() + " -Force"));
        });
        rehearsal.settle();
    }
}
