package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Need;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.planning.simulation.DesignProof;
import io.faultline.planning.simulation.Fabric;
import io.faultline.planning.simulation.Measured;
import io.faultline.ui.environment.Tables;
import io.faultline.ui.workshop.Controls;
import java.util.Comparator;
import java.util.Optional;

/// The simulated runs of one need, those that missed a target first. A signed-in visitor can replay each.
public final class RunsTable extends Div {

    private final String title;
    private final Fabric fabric;
    private final RunPlayer player;

    public RunsTable(Need need, DesignProof proof, RunPlayer player) {

        this.title = ScenarioTerms.title(need);
        this.fabric = proof.fabric().orElseThrow();
        this.player = player;
        addClassName("runs");
        NativeTable table = Controls.table("Run", "First command", "RTO", "RPO", "Target");
        if (player.isAllowed()) {
            table.getHead().getRows().getFirst().add(Tables.heading("col", "Sandbox"));
        }
        proof.evidence().stream()
                .filter(evidence -> evidence.need() == need)
                .flatMap(evidence -> evidence.runs().stream())
                .sorted(Comparator.comparing(Measured::withinTargets))
                .forEach(run -> addRow(table, run));
        add(Tables.scrolling("Runs: " + title, table));
        if (!player.isAllowed()) {
            add(new Paragraph("Sign in to replay a run in the sandbox."));
        }
    }

    private void addRow(NativeTable table, Measured run) {
        int number = run.accident().run() + 1;
        NativeTableRow row = Controls.addRow(
                table,
                number,
                run.done().isEmpty() ? "" : run.done().getFirst().text(),
                run.rto().map(VerdictText::measured).orElse("Did not recover"),
                VerdictText.measured(run.rpo()),
                run.withinTargets() ? "Met" : "Missed");
        row.setClassName("worse", !run.withinTargets());
        if (player.isAllowed()) {
            NativeButton replay = Controls.button("Replay", "small", () -> {
                Optional.ofNullable(findAncestor(Dialog.class)).ifPresent(Dialog::close);
                player.open(
                        title + ", run " + number,
                        fabric,
                        run.outcome(),
                        run.accident().at());
            });
            replay.setAriaLabel("Replay run " + number + " in the sandbox");
            row.add(new NativeTableCell(replay));
        }
    }
}
