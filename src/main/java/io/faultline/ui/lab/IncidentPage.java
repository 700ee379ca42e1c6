package io.faultline.ui.lab;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.Incident;
import io.faultline.ui.fabric.view.Thing;
import io.faultline.ui.lab.actions.ManagerActions;
import io.faultline.ui.lab.console.ConsoleFeed;
import io.faultline.ui.lab.incident.EventLogPanel;
import io.faultline.ui.lab.incident.IncidentActions;
import io.faultline.ui.lab.incident.IncidentHeader;
import io.faultline.ui.lab.incident.IncidentHelp;
import io.faultline.ui.lab.incident.StatusPanel;
import io.faultline.ui.lab.menus.ObjectMenu;
import io.faultline.ui.lab.text.LabText;
import io.faultline.ui.lab.text.TicketPanel;
import io.faultline.ui.lab.time.TimeBar;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.model.BenchView;
import io.faultline.workbench.view.Aid;
import java.util.Map;
import java.util.Optional;

/// The page of an incident, or of a lab without a map: a ticket, the status, a console and the event log.
@StyleSheet("incident.css")
final class IncidentPage extends BenchFace {
    /// The prompt renders asynchronously, and the router can move the page after that, so this tries for a while.
    /// On a phone, the focus would scroll the ticket out of view.
    private static final String FOCUS = """
            let tries = matchMedia('(min-width: 801px) and (min-height: 501px)').matches ? 30 : 0;
            document.addEventListener('pointerdown', () => { tries = 0; }, {once: true});
            const focus = () => {
              if (tries-- <= 0) return;
              if (document.activeElement.matches('body, h1')) this.focus();
              setTimeout(focus, 100);
            };
            focus();""";

    private final Component head;
    private final Component act;
    private final TimeBar clock;
    private final ConsoleFeed console;
    private boolean focused;

    IncidentPage(Attempt attempt) {
        super(attempt);
        clock = slot(new TimeBar(attempt, this, "Paused").withoutAnnouncements());
        console = slot(new ConsoleFeed(this, attempt));
        var toolbar = new Header(new H2("PowerShell"));
        Section text;
        StatusPanel status;
        if (attempt.lab().orElseThrow().isIncident()) {
            head = slot(new IncidentHeader(attempt));
            act = slot(new IncidentActions(attempt));
            text = section("incident-text", "Ticket", slot(new TicketPanel(this, attempt)));
            status = slot(new StatusPanel(
                    attempt.lab()
                            .flatMap(Lab::incident)
                            .filter(Incident::hasMenus)
                            .map(_ -> new ObjectMenu(this, ManagerActions::forIncident).withoutStatus()),
                    true));
            var help = new NativeButton("How incidents work", _ -> new IncidentHelp(attempt).open());
            help.addClassNames("btn", "small", "quiet");
            toolbar.add(help);
        } else {
            BenchHead labHead = slot(new BenchHead(attempt));
            head = labHead;
            act = labHead.act();
            text = section("incident-text", "Instructions", slot(new LabText(this, attempt)));
            status = slot(new StatusPanel(
                    Optional.of(new ObjectMenu(
                                    this,
                                    attempt.view().allows(Aid.BEYOND_WINDOWS)
                                            ? ManagerActions::of
                                            : ManagerActions::withoutWizards)
                            .withoutStatus()),
                    false));
        }
        toolbar.add(clock.component());
        var log = slot(new EventLogPanel(attempt));
        Map.of("text", text, "map", status, "panels", log)
                .forEach((key, pane) ->
                        pane.getElement().setAttribute("data-pane", key).setAttribute("tabindex", "-1"));
        console.component().getElement().setAttribute("data-pane", "console");
        var page = new Div(
                new Div(text, status),
                new Div(
                        slot(new Notices(attempt)),
                        section("incident-console", "Console", toolbar, console.component()),
                        log));
        page.addClassName("incident-page");
        add(page, slot(new Announcer(attempt)));
        Keys.listen(this, this::press);
    }

    /// Returns whether an attempt opens on this page. Once its map may be shown, an incident has it in the history.
    static boolean isUsedFor(Attempt attempt, boolean history) {
        return attempt.lab()
                .filter(lab -> (lab.isIncident() && !history) || !attempt.view().allows(Aid.MAP_PAGE))
                .isPresent();
    }

    private static Section section(String className, String label, Component... content) {
        var section = new Section(content);
        section.addClassName(className);
        section.getElement().setAttribute("aria-label", label);
        return section;
    }

    @Override
    void show(BenchView view) {
        super.show(view);
        if (!focused && !isReadOnly()) {
            focused = true;
            console.component().getElement().executeJs(FOCUS);
        }
    }

    private void press(Keys.Key key) {
        switch (key) {
            case PLAY -> clock.toggle();
            case STEP -> clock.step();
            case LIST -> {}
        }
    }

    @Override
    Component head() {
        return head;
    }

    @Override
    Component act() {
        return act;
    }

    @Override
    public void type(String line) {
        var _ = attempt().submit(line);
    }

    @Override
    public void enter(String line) {
        if (!attempt().isReadOnly()) {
            var _ = attempt().enter(line);
        }
    }

    @Override
    public void copy(String line) {
        console.write(line);
    }

    @Override
    public void select(Optional<Thing> thing) {}

    @Override
    public Optional<Thing> selected() {
        return Optional.empty();
    }
}
