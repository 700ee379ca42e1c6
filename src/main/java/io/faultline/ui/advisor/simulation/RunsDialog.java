package io.faultline.ui.advisor.simulation;

import com.vaadin.flow.component.button.Button;
import com.vaadin.flow.component.dialog.Dialog;
import io.faultline.advisor.Need;
import io.faultline.proof.DesignProof;
import io.faultline.report.text.ScenarioTerms;

/// Shows a [RunsTable] by itself.
public final class RunsDialog extends Dialog {

    public RunsDialog(Need need, DesignProof proof, RunPlayer player) {
        super("Simulated runs: " + ScenarioTerms.title(need));
        addClassName("explained");
        setWidth("760px");
        setMaxWidth("calc(100vw - 32px)");
        add(new RunsTable(need, proof, player));
        getFooter().add(new Button("Close", _ -> close()));
    }
}
