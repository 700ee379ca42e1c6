package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.console.Shell;
import io.faultline.grading.WrongRepairs;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Guard;
import io.faultline.lab.Lab;
import io.faultline.lab.Step;
import io.faultline.lab.incident.Ticket;
import io.faultline.ui.lab.commands.CommandsSoFar;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.workbench.Attempt;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The ticket of an incident, with its acceptance tests, constraints and hints.
public final class TicketPanel extends Div implements Pane {
    private static final Pattern COMMAND = Pattern.compile("`([^`]+)`");

    private final Attempt attempt;
    private final Ticket ticket;
    private final Step step;
    private final Paragraph origin = new Paragraph();
    private final HintBar hintOffer;
    private final HintsRead hints;
    private final CommandsSoFar reference;

    public TicketPanel(Bench bench, Attempt attempt) {
        this.attempt = attempt;
        Lab lab = attempt.lab().orElseThrow();
        ticket = lab.incident().orElseThrow().ticket().orElseThrow();
        step = lab.steps().getFirst();
        hintOffer = new HintBar(lab, bench, attempt);
        hints = new HintsRead(step.id(), bench);
        reference = new CommandsSoFar(bench);
        reference.button().removeClassName("quiet");
        var aids = new Div(reference.button(), hintOffer);
        aids.addClassName("ticket-aids");
        addClassName("ticket");
        getElement().setAttribute("tabindex", "0");
        origin.addClassNames("s", "faint");
        var tests = new UnorderedList();
        lab.checks().stream()
                .flatMap(check -> check.testTitles().stream())
                .map(ListItem::new)
                .forEach(tests::add);
        var constraints = new Paragraph(Stream.concat(
                        Stream.of(ticket.permitted()), lab.guards().stream().map(Guard::rule))
                .filter(rule -> !rule.isBlank())
                .distinct()
                .collect(Collectors.joining(" ")));
        constraints.addClassName("dim");
        if (attempt.purpose().isGraded()) {
            constraints.add(new Text(
                    " Sending a technician to hardware that works costs " + WrongRepairs.PERCENT + "% of the points."));
        }
        add(
                origin,
                new H2(ticket.title()),
                withCommands(ticket.text()),
                new H3("Resolved when"),
                tests,
                constraints,
                hints,
                reference,
                aids);
    }

    /// Formats what is between backticks as a command.
    private static Paragraph withCommands(String text) {
        var paragraph = new Paragraph();
        int end = 0;
        for (Matcher command = COMMAND.matcher(text); command.find(); end = command.end()) {
            paragraph.add(new Text(text.substring(end, command.start())), new CommandCode(command.group(1)));
        }
        paragraph.add(text.substring(end));
        return paragraph;
    }

    @Override
    public void show(Glance glance) {
        SimTime opened = attempt.setupEnd();
        origin.setText("Ticket " + ticket.number() + " · "
                + Shell.formatDate(attempt.startsAt(), opened).replaceFirst(":\\d+$", "") + " · "
                + ticket.from());
        reference.refresh();
        hintOffer.show(step, List.of(), false);
        hints.show(attempt.view(), _ -> true);
    }
}
