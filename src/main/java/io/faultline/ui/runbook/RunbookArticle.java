package io.faultline.ui.runbook;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.planning.runbook.PrintedProcedure;
import io.faultline.planning.runbook.Runbook;
import io.faultline.planning.runbook.RunbookMarkdown;
import io.faultline.planning.runbook.RunbookProcedure;
import io.faultline.planning.runbook.RunbookStep;
import io.faultline.ui.shell.CopyButton;
import io.faultline.units.Plural;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// A runbook as a list of procedures with their results. Steps are shown on request, and are always printed.
@StyleSheet("runbook.css")
public final class RunbookArticle extends Article {

    /// Opens the rehearsal of a procedure.
    @FunctionalInterface
    public interface RehearsalOpener {
        /// Begins to open it, and returns a component that shows the progress or the error.
        Component open(RunbookProcedure procedure);
    }

    public RunbookArticle(Runbook runbook, ProcedureControls controls) {
        addClassName("runbook");
        var title = new H1(runbook.title());
        title.addClassName("runbook-title");
        var notice = new Div(new Paragraph(Runbook.NOTICE));
        notice.addClassNames("told", "ours");
        var notes = new UnorderedList();
        runbook.notes().forEach(note -> notes.add(new ListItem(note)));
        var introduction = new RunbookSection("Before you begin");
        introduction.addDetails(notes);
        introduction.addToRow(actions(runbook));
        add(title, new Paragraph(runbook.summary()), notice, introduction);
        runbook.printed().forEach(procedure -> add(procedure(procedure, controls)));
    }

    /// Returns a link that saves all steps as Markdown.
    public static Anchor download(Runbook runbook, String label) {
        return new Anchor(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] file = RunbookMarkdown.write(runbook).getBytes(StandardCharsets.UTF_8);
                    return new DownloadResponse(
                            new ByteArrayInputStream(file), "runbook.md", "text/markdown;charset=utf-8", file.length);
                }),
                label);
    }

    private static Div actions(Runbook runbook) {
        var save = download(runbook, "Save as Markdown");
        save.addClassNames("btn", "small");
        var print = new NativeButton(
                "Print", click -> click.getSource().getElement().executeJs("window.print()"));
        print.addClassNames("btn", "small");
        var actions = new Div(save, print);
        actions.addClassName("runbook-actions");
        return actions;
    }

    private static RunbookSection procedure(PrintedProcedure procedure, ProcedureControls controls) {
        var section = new RunbookSection(procedure.heading());
        var size = new Span(Plural.of(procedure.steps().size(), "step"));
        size.addClassName("dim");
        section.addToRow(size);
        if (procedure.runs().size() == 1) {
            section.addToRow(controls.of(procedure.first()));
        } else {
            procedure.runs().forEach(run -> section.addRun(run.title(), controls.of(run)));
        }
        procedure.steps().stream()
                .filter(step -> step.status() == RunbookStep.Status.FAILED)
                .forEach(step -> section.addToRow(failure("Step " + step.number() + ": " + step.observed())));
        section.addDetails(new ProcedureIntroduction(procedure.first()));
        for (RunbookProcedure.MeasuredTarget target : procedure.targets()) {
            if (target.met()) {
                section.addDetails(new Paragraph(target.text()));
            } else {
                section.addToRow(failure(target.text()));
            }
        }
        procedure.steps().forEach(step -> section.addDetails(step(step)));
        return section;
    }

    private static Paragraph failure(String text) {
        var paragraph = new Paragraph(text);
        paragraph.addClassName("runbook-failure");
        return paragraph;
    }

    private static RunbookStepView step(RunbookStep step) {
        var copied = new Span();
        copied.getElement().setAttribute("role", "status");
        var copy = new CopyButton(step.code(), copied, "select the script instead");
        copy.addClassName("small");
        copy.setAriaLabel("Copy step " + step.number());
        var view = new RunbookStepView(step, List.of());
        view.addToScript(copy, copied);
        return view;
    }
}
