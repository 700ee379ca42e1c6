package io.faultline.ui.result;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.lab.incident.Incident;
import io.faultline.lab.incident.RootCause;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.workbench.library.LearningPath;
import java.util.List;

/// The part of a debrief that explains each cause, the commands that show it, and a repair.
final class RootCauseCards extends Div {
    private final CommandHistory history;
    private final String subject;

    /// Creates the cards.
    ///
    /// @param own the reader is the learner
    RootCauseCards(Incident incident, CommandHistory history, LearningPath path, boolean own) {
        this.history = history;
        this.subject = own ? "You" : "The learner";
        List<RootCause> causes = incident.rootCauses();
        var evidence = new Section(new H2("Commands that show the " + (causes.size() == 1 ? "cause" : "causes")));
        if (causes.size() > 1) {
            evidence.add(new Paragraph("One cause can hide the evidence of the other until it is repaired."));
        }
        for (RootCause cause : causes) {
            String number = causes.size() == 1 ? "" : " " + (causes.indexOf(cause) + 1);
            var card = new Section(
                    new H2("Root cause" + number + ": " + cause.title()),
                    new Paragraph(cause.explanation()),
                    labeled("Prevention: ", new Text(cause.prevention())));
            path.items().stream()
                    .filter(item -> item.lab().id().equals(cause.lab()))
                    .forEach(item -> card.add(
                            labeled("Lab that teaches this: ", new Anchor("/?lab=" + cause.lab(), item.title()))));
            add(card);
            cause.evidence().forEach(item -> evidence.add(evidence(item)));
        }
        add(evidence, new Section(new H2("One way to repair it"), commands(incident.solution())));
    }

    private static Paragraph labeled(String label, Component content) {
        var name = new Span(label);
        name.addClassName("label");
        return new Paragraph(name, content);
    }

    private Div evidence(RootCause.Evidence evidence) {
        var status = new Span();
        var item = new Div(new Span(evidence.text()), status, commands(List.of(evidence.query())));
        item.addClassName("evidence");
        if (history.contains(evidence.query())) {
            status.add(new Glyph(Mark.DONE), new Text(subject + " ran this"));
            status.addClassNames("st", "up");
            return item;
        }
        status.addClassName("faint");
        status.setText(history.isComplete() ? "Not run" : "Not among the latest commands");
        history.findSimilar(evidence.query()).ifPresent(line -> {
            status.setText("Same cmdlet used");
            item.add(new Paragraph(new Text(subject + " ran "), new CommandCode(line)));
        });
        return item;
    }

    private static Div commands(List<String> lines) {
        var block = new Div();
        block.addClassName("commands");
        lines.forEach(line -> block.add(new CommandCode(line)));
        return block;
    }
}
