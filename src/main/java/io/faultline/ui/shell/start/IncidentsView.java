package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.faultline.course.incidents.IncidentProgress;
import io.faultline.course.incidents.Incidents;
import io.faultline.lab.incident.IncidentLevel;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.lab.incident.IncidentTopic;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.shell.Wish;
import io.faultline.ui.shell.signin.ChangePasswordView;
import io.faultline.ui.shell.signin.GuestEntry;
import io.faultline.workbench.library.Labs;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Starts the next incident, and shows the visitor's progress and history.
@Route(value = "incidents", layout = MainLayout.class)
@PageTitle("Incidents · Faultline")
@AnonymousAllowed
@StyleSheet("incident-list.css")
@NullMarked
final class IncidentsView extends Div implements BeforeEnterObserver {
    private static final long serialVersionUID = 1L;

    private final transient Incidents incidents;
    private final transient Labs labs;
    private final transient Visitor visitor;
    private final transient GuestEntry guests;
    private final transient InstantSource clock;

    IncidentsView(Incidents incidents, Labs labs, Visitor visitor, GuestEntry guests, InstantSource clock) {
        this.incidents = incidents;
        this.labs = labs;
        this.visitor = visitor;
        this.guests = guests;
        this.clock = clock;
        addClassName("incident-list");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        if (visitor.owesPassword()) {
            event.forwardTo(ChangePasswordView.class);
            return;
        }
        removeAll();
        IncidentProgress progress = incidents.progress();
        add(
                new H1("Incidents"),
                new Paragraph(
                        "You get a ticket, a PowerShell console and the event logs. Find the cause, repair it and check your fix."));
        if (progress.total() == 0) {
            add(new Paragraph("This server has no incidents."));
        } else {
            // What is closed to guests may be open to the class that a visitor is about to join.
            Optional<String> closed = progress.closed().filter(_ -> visitor.isIn() || guests.isOffered());
            var next = new Div(
                    closed.<Component>map(Span::new).orElseGet(() -> nextButton(progress)),
                    new IncidentMeter(progress.solved(), progress.total()));
            next.addClassName("incident-next");
            var topics = new UnorderedList();
            if (closed.isEmpty()) {
                topics.add(topicRow(
                        new IncidentProgress.Topic(IncidentTopic.ALL, progress.solved(), progress.total(), List.of()),
                        progress,
                        true));
            }
            progress.topics().forEach(topic -> topics.add(topicRow(topic, progress, closed.isEmpty())));
            var rules = new Paragraph(
                    "A standard incident has one cause, and a hard one has two. Unaided means without a hint or a wrong Repair-Fault guess. Causes that you have not solved come first.");
            var choice = new NativeDetails("Topics and levels", new Div(rules, topics));
            choice.addClassName("incident-topics");
            choice.setOpen(progress.history().isEmpty());
            add(next, choice);
        }
        if (!progress.history().isEmpty()) {
            add(new IncidentHistory(progress.history(), clock.instant()));
        }
    }

    private Component nextButton(IncidentProgress progress) {
        Component button = progress.open().stream()
                .findFirst()
                .<Component>map(open -> new Anchor("/bench/" + open.attempt(), "Continue: " + open.title()))
                .orElseGet(() -> startButton(
                        progress.history().isEmpty() ? "Start an incident" : "Start next incident",
                        Incidents.DEFAULT_SERIES));
        button.addClassNames("btn", "primary", "big");
        return button;
    }

    private ListItem topicRow(IncidentProgress.Topic topic, IncidentProgress progress, boolean canStart) {
        var about = new Div(new H2(topic.topic().label()));
        topic.solvedCauses().forEach(title -> about.add(new Paragraph("Solved: " + title)));
        var levels = new Div();
        levels.addClassName("act");
        for (IncidentLevel level : IncidentLevel.values()) {
            if (canStart && labs.incidentSeries(topic.topic(), level).isPresent()) {
                var series = new IncidentSeries(topic.topic(), level);
                boolean open =
                        progress.open().stream().anyMatch(one -> one.series().equals(series));
                var button = startButton(
                        (open ? "Continue " : "Start ") + level.label().toLowerCase(Locale.ROOT), series);
                button.setAriaLabel(button.getText() + ": " + topic.topic().label());
                levels.add(button);
            }
        }
        return new ListItem(
                about,
                topic.topic() == IncidentTopic.ALL ? new Div() : new IncidentMeter(topic.solved(), topic.total()),
                levels);
    }

    private NativeButton startButton(String text, IncidentSeries series) {
        var wish = new Wish(series.id(), Optional.empty());
        var button = new NativeButton(text, _ -> {
            if (guests.isOffered()) {
                guests.start(wish.path());
            } else {
                UI.getCurrent().navigate(StartView.class, wish.parameters());
            }
        });
        button.addClassName("btn");
        return button;
    }
}
