package io.faultline.ui.course;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.administration.Courses;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.UndoableAction;
import io.faultline.privacy.LearnerData;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.stream.Collectors;

/// Lists the destructive actions of the last day in the caller's classes, and undoes them.
@Route(value = RecentlyRemovedView.ROUTE, layout = MainLayout.class)
@PageTitle("Recently removed · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class RecentlyRemovedView extends Div {

    static final String ROUTE = Desk.TEACH + "/removed";

    private final Undo undo;
    private final Courses courses;
    private final InstantSource clock;
    private final Told told = new Told();
    private final Div content = new Div();

    RecentlyRemovedView(Undo undo, Courses courses, InstantSource clock) {
        this.undo = undo;
        this.courses = courses;
        this.clock = clock;
        addClassNames("page", "recently-removed");
        var back = new Anchor("/" + Desk.TEACH, "‹ Classes");
        back.addClassName("back");
        told.getElement().setAttribute("tabindex", "-1");
        add(back, new H1("Recently removed"), told, content);
        show();
    }

    private void show() {
        content.removeAll();
        var actions = undo.list();
        if (actions.isEmpty()) {
            content.add(new Nothing("Nothing that you can restore was removed in the last 24 hours."));
            return;
        }
        var names = courses.classes().stream().collect(Collectors.toMap(CourseClass::id, CourseClass::name));
        var list = new UnorderedList();
        list.addClassName("action-list");
        actions.forEach(action -> list.add(row(action, names.getOrDefault(action.classId(), "Deleted class"))));
        content.add(list);
    }

    private ListItem row(UndoableAction action, String className) {
        var details = new Span(className + " · by " + action.doneBy() + " · can be undone until "
                + LocalTimes.ofBrowser().words(action.expiresAt(), clock.instant()));
        details.addClassNames("dim", "s");
        var button = new NativeButton("Undo", _ -> {
            undo.undo(action.id())
                    .ifPresentOrElse(
                            reason -> told.refuse("The action was not undone.", reason),
                            () -> told.note("Undone: " + action.description(), ""));
            told.getElement().callJsFunction("focus");
            show();
        });
        button.addClassName("btn");
        button.setAriaLabel("Undo: " + action.description());
        var row = new ListItem(new Span(action.description()), details, button);
        if (action.kind().equals(LearnerData.DELETION)) {
            String page = "/" + Desk.TEACH + "/" + action.classId().value() + "/learner/" + action.subjectId();
            var deleteNow = new Anchor(page, "Delete now…");
            deleteNow.addClassName("btn");
            row.add(deleteNow);
        }
        return row;
    }
}
