package io.faultline.ui.lab.sandbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.planning.runbook.rehearse.ProcedureRecording.ScriptId;
import io.faultline.ui.runbook.ProcedureIntroduction;
import io.faultline.ui.runbook.RunbookStepView;
import java.util.List;
import java.util.Set;

/// The scrolling part of a rehearsal: one step, or the results of all steps.
final class RehearsalContent extends Div {

    private final RunbookProcedure procedure;
    private final Div body = new Div();

    RehearsalContent(RunbookProcedure procedure) {
        this.procedure = procedure;
        addClassName("runbook-content");
        getElement()
                .setAttribute("role", "region")
                .setAttribute("tabindex", "0")
                .setAttribute("aria-label", "Runbook");
        var notice = new Paragraph(Runbook.NOTICE);
        notice.addClassName("dim");
        add(body, notice);
    }

    void showStep(int index) {
        clear();
        if (index == 0) {
            body.add(new ProcedureIntroduction(procedure));
        }
        body.add(new RunbookStepView(procedure.steps().get(index), cmdlets(index)));
    }

    /// Returns the cmdlets of a step that changed something, which a narrow pane shows far down in the script.
    private List<String> cmdlets(int index) {
        var id = new ScriptId(index, false);
        Set<String> words = Set.copyOf(List.of(procedure.script(id).split("[^\\w-]+", -1)));
        return procedure.recording().stream()
                .flatMap(recording -> recording.scripts().stream())
                .filter(script -> script.id().equals(id))
                .flatMap(script -> script.commands().stream())
                .map(command -> command.text().split(" ", 2)[0])
                .filter(name -> words.contains(name) && !name.startsWith("Get-"))
                .distinct()
                .toList();
    }

    void showResults(RehearsalStepResults results) {
        clear();
        var list = new UnorderedList();
        list.addClassName("runbook-results");
        for (int index = 0; index < procedure.steps().size(); index++) {
            RunbookStep step = procedure.steps().get(index);
            var result = new Span(results.of(new ScriptId(index, false))
                    .map(RehearsalStepResults.ScriptResult::title)
                    .orElse(step.isManual() ? "Manual" : "No result"));
            result.getElement().setAttribute("data-result", result.getText());
            list.add(new ListItem(new Span(step.number() + " " + step.title()), result));
        }
        body.add(list);
    }

    private void clear() {
        body.removeAll();
        getElement().executeJs("this.scrollTop = 0");
    }
}
