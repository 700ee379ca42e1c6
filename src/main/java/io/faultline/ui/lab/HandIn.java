package io.faultline.ui.lab;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H4;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.Sheet;
import io.faultline.lab.Lab;
import io.faultline.ui.course.Question;
import io.faultline.ui.shell.Later;
import io.faultline.ui.verdict.Telling;
import io.faultline.workbench.Attempt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Hands the lab in, after having said what is still open.
final class HandIn extends NativeButton {
    private static final int MOST = 5;

    private final Attempt attempt;
    private final Lab lab;
    private @Nullable Sheet last;
    private boolean commandsQueued;

    HandIn(Attempt attempt, Lab lab) {
        this.attempt = attempt;
        this.lab = lab;
        setText("Submit");
        addClassNames("btn", "primary");
        addClickListener(click -> ask());
    }

    void show(Sheet sheet, boolean commandsQueued) {
        last = sheet;
        this.commandsQueued = commandsQueued;
    }

    private void ask() {
        Sheet sheet = last;
        if (sheet != null) {
            new Question(
                            "Submit this attempt?",
                            told(
                                    OpenWork.of(attempt.lab().orElse(lab), sheet),
                                    OpenWork.undoneTasks(attempt.lab().orElse(lab), sheet, Telling.of(attempt, false))),
                            "Keep working",
                            "Submit lab",
                            this::handIn)
                    .primary()
                    .open();
        }
    }

    private Div told(OpenWork open, List<String> undone) {
        Div told = new Div();
        told.addClassName("hand-in");
        if (open.isNothing() && undone.isEmpty()) {
            told.add(new Paragraph("All steps are complete and all questions are answered."));
        }
        list(
                told,
                undone.size() == 1
                        ? "This task no longer holds and earns no points"
                        : "These tasks no longer hold and earn no points",
                undone);
        list(
                told,
                open.steps().size() == 1 ? "This step is not complete" : "These steps are not complete",
                open.steps());
        list(
                told,
                open.questions().size() == 1 ? "This question is not answered" : "These questions are not answered",
                open.questions());
        if (!open.steps().isEmpty() && lab.hasFabric()) {
            told.add(
                    new Paragraph(
                            "An operation that is still running, such as a migration or a replication, earns no points until it has finished."));
        }
        if (commandsQueued) {
            told.add(new Paragraph("Commands are still queued in the console. If you submit now, they will not run."));
        }
        told.add(new Paragraph(
                "You cannot change the attempt after you submit it. You will get a receipt and can view your result."));
        return told;
    }

    private static void list(Div told, String title, List<String> lines) {
        if (lines.isEmpty()) {
            return;
        }
        UnorderedList list = new UnorderedList();
        lines.stream().limit(MOST).forEach(line -> list.add(new ListItem(line)));
        if (lines.size() > MOST) {
            list.add(new ListItem("and " + (lines.size() - MOST) + " more"));
        }
        told.add(new H4(title), list);
    }

    private void handIn() {
        getUI().ifPresent(ui -> Later.show(ui, attempt.handIn(), receipt -> ui.navigate("result/" + attempt.id())));
    }
}
