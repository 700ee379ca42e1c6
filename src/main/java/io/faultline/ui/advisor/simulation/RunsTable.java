package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.Need;
import io.faultline.proof.DesignProof;
import io.faultline.proof.Fabric;
import io.faultline.proof.Measured;
import io.faultline.report.text.ScenarioTerms;
import io.faultline.report.text.VerdictText;
import io.faultline.ui.advisor.element.Pieces;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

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
        NativeTable table = new NativeTable();
        NativeTableRow head = new NativeTableRow();
        Stream.of("Run", "First command", "RTO", "RPO", "Target")
                .forEach(name -> head.add(new NativeTableHeaderCell(name)));
        if (player.isAllowed()) {
            head.add(new NativeTableHeaderCell("Sandbox"));
        }
        table.getHead().add(head);
        proof.evidence().stream()
                .filter(evidence -> evidence.need() == need)
                .flatMap(evidence -> evidence.runs().stream())
                .sorted(Comparator.comparing(Measured::withinTargets))
                .forEach(run -> table.getBody().add(row(run)));
        Div scroll = Pieces.div("scroll", table);
        scroll.getElement().setAttribute("tabindex", "0");
        add(scroll);
        if (!player.isAllowed()) {
            add(new Paragraph("Sign in to replay a run in the sandbox."));
        }
    }

    private NativeTableRow row(Measured run) {
        int number = run.accident().run() + 1;
        NativeTableRow row = new NativeTableRow(
                new NativeTableCell(String.valueOf(number)),
                new NativeTableCell(
                        run.done().isEmpty() ? "" : run.done().getFirst().text()),
                new NativeTableCell(run.rto().map(VerdictText::measured).orElse("Did not recover")),
                new NativeTableCell(VerdictText.measured(run.rpo())),
                new NativeTableCell(run.withinTargets() ? "Met" : "Missed"));
        row.setClassName("worse", !run.withinTargets());
        if (player.isAllowed()) {
            NativeButton replay = new NativeButton("Replay", _ -> {
                Optional.ofNullable(findAncestor(Dialog.class)).ifPresent(Dialog::close);
                player.open(
                        title + ", run " + number,
                        fabric,
                        run.outcome(),
                        run.accident().at());
            });
            replay.addClassNames("btn", "small");
            replay.setAriaLabel("Replay run " + number + " in the sandbox");
            row.add(new NativeTableCell(replay));
        }
        return row;
    }
}
