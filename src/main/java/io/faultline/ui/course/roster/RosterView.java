package io.faultline.ui.course.roster;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.account.person.Role;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.RosterMember;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import io.faultline.ui.course.Nothing;
import io.faultline.ui.course.Poster;
import io.faultline.ui.course.Said;
import io.faultline.units.Plural;
import jakarta.annotation.security.RolesAllowed;
import java.io.ByteArrayInputStream;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Everybody in a class, and who may join it. Assistants and archived classes get it read-only.
@Route(value = Desk.OF_CLASS + "/roster", layout = DeskLayout.class)
@PageTitle("Roster · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class RosterView extends Div implements BeforeEnterObserver {

    private static final String XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final Desk desk;
    private final RosterActions.Services services;
    private final InstantSource clock;

    RosterView(Desk desk, RosterActions.Services services, InstantSource clock) {
        this.desk = desk;
        this.services = services;
        this.clock = clock;
        addClassName("page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        addClassName("roster-page");
        CourseClass one = desk.classAt(event);
        List<RosterMember> rows = services.members().list(one.id());
        Optional<RosterActions> actions = desk.allows(one, ClassPermission.MANAGE)
                ? Optional.of(new RosterActions(services, one, codes -> showCodes(one, codes)))
                : Optional.empty();
        if (rows.isEmpty()) {
            add(access(one, rows, actions), nobody(one, actions));
            return;
        }
        boolean administers = desk.allows(one, ClassPermission.ADMINISTER);
        var grid = new RosterGrid(
                clock.instant(),
                row -> administers ? Desk.path(one, "learner", row.person().id().value()) : "");
        actions.ifPresent(grid::addActions);
        add(new Div(tools(one, rows, grid, actions), access(one, rows, actions)), grid);
        grid.hideUnused(rows);
        grid.show(rows);
    }

    private void showCodes(CourseClass one, List<NewLearner> codes) {
        if (codes.isEmpty()) {
            Desk.again();
            Said.done("Everyone has signed in, so no codes were issued.");
            return;
        }
        removeAll();
        removeClassName("roster-page");
        add(new SignInCodeSheet(one, codes, Desk::again));
    }

    private Div tools(CourseClass one, List<RosterMember> rows, RosterGrid grid, Optional<RosterActions> actions) {
        long enrolled = rows.stream().filter(row -> row.member().isIn()).count();
        var left = new Span(enrolled == rows.size() ? "" : rows.size() - enrolled + " no longer enrolled");
        left.addClassName("dim");
        var find = new TextField();
        find.setPlaceholder("Search by name or ID");
        find.setAriaLabel("Find a learner");
        find.setClearButtonVisible(true);
        find.setValueChangeMode(ValueChangeMode.LAZY);
        find.addValueChangeListener(event -> grid.show(rows.stream()
                .filter(row -> RosterGrid.fits(row, event.getValue()))
                .toList()));
        var tools = new Div(new H3(Count.learners(enrolled)), left, spacer(), find);
        tools.addClassName("desk-tools");
        if (desk.allows(one, ClassPermission.EXPORT)) {
            tools.add(export(one));
        }
        if (one.isOpen()) {
            actions.ifPresent(allowed -> tools.add(button("Add learner…", allowed::add)));
        }
        actions.ifPresent(_ -> tools.add(importLink(one)));
        return tools;
    }

    /// Returns the line that says who can join, and who has not signed in yet.
    private Div access(CourseClass one, List<RosterMember> rows, Optional<RosterActions> actions) {
        var rosterOnly = new Checkbox("Only people on the roster can join", one.rosterOnly());
        rosterOnly.setReadOnly(actions.isEmpty());
        rosterOnly.addValueChangeListener(event -> {
            services.members().setRosterOnly(one.id(), event.getValue());
            DeskLayout.refreshHead();
            Said.done(
                    event.getValue()
                            ? "New learners now need a personal sign-in code."
                            : "Anyone with the class code can now join.");
        });
        var line = new Div(rosterOnly, spacer());
        line.addClassNames("desk-tools", "roster-access");
        long waiting = rows.stream()
                .filter(row -> row.status() == LearnerStatus.NOT_SIGNED_IN)
                .count();
        if (waiting > 0) {
            var count = new Span(Plural.of(waiting, "learner has", "learners have") + " not signed in yet");
            count.addClassName("dim");
            line.add(count);
            actions.ifPresent(allowed -> line.add(button("Issue new codes…", () -> allowed.issueUnusedCodes(waiting))));
        }
        return line;
    }

    private Anchor export(CourseClass one) {
        var export = new Anchor(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] bytes = services.members().export(one.id());
                    return new DownloadResponse(new ByteArrayInputStream(bytes), "roster.xlsx", XLSX, bytes.length);
                }),
                AttachmentType.DOWNLOAD,
                "Export xlsx");
        export.addClassName("btn");
        return export;
    }

    private static Anchor importLink(CourseClass one) {
        var link = new Anchor(Desk.path(one, "roster", "list"), "Import roster…");
        link.addClassNames("btn", "primary");
        return link;
    }

    private static Nothing nobody(CourseClass one, Optional<RosterActions> actions) {
        if (!one.isOpen()) {
            return new Nothing("This class is closed and has no learners.");
        }
        return actions.map(allowed -> new Nothing(
                        "This class has no learners yet. Import a roster, or let learners join with the class code.",
                        importLink(one),
                        button("Add learner…", allowed::add),
                        button("Show class code full screen", () -> new Poster(one).open())))
                .orElseGet(() -> new Nothing("This class has no learners yet."));
    }

    private static NativeButton button(String label, Runnable action) {
        var button = new NativeButton(label, _ -> action.run());
        button.addClassName("btn");
        return button;
    }

    private static Span spacer() {
        var spacer = new Span();
        spacer.addClassName("grow");
        return spacer;
    }
}
