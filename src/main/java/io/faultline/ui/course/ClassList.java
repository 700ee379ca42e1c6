package io.faultline.ui.course;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.CourseClass;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The classes of each course, on the left.
final class ClassList extends Nav {

    ClassList(Courses courses, List<CourseClass> classes, @Nullable CourseClass chosen, boolean administrator) {
        addClassNames("pane", "class-list");
        setAriaLabel("Classes");
        add(new H1("Teach"));
        var remaining = new ArrayList<>(classes);
        remaining.removeIf(CourseClass::isArchived);
        var own = courses.courses();
        for (var course : own) {
            var ofCourse = remaining.stream()
                    .filter(one -> one.course().equals(course.id()))
                    .toList();
            remaining.removeAll(ofCourse);
            var fresh = new NativeButton("New class…", _ -> new NewClassDialog(courses, course).open());
            fresh.addClassNames("btn", "small");
            add(new H2(course.name()), list(ofCourse, chosen), fresh);
        }
        if (!remaining.isEmpty()) {
            add(new H2("Shared with you"), list(remaining, chosen));
        }
        var archived = classes.stream().filter(CourseClass::isArchived).toList();
        if (!archived.isEmpty()) {
            var archive = new NativeDetails("Archived (" + archived.size() + ")", list(archived, chosen));
            archive.setOpen(chosen != null && chosen.isArchived());
            add(archive);
        }
        if (!own.isEmpty()) {
            add(
                    new H2("Tools"),
                    new UnorderedList(
                            item(Desk.TEACH + "/labs", "Own labs"),
                            item(RecentlyRemovedView.ROUTE, "Recently removed")));
        }
        if (administrator) {
            add(
                    new H2("Server"),
                    new UnorderedList(
                            item(GuestSettingsView.ROUTE, "Guest access"),
                            item(Desk.TEACH + "/platforms", "Learning platforms")));
        }
    }

    private static UnorderedList list(List<CourseClass> classes, @Nullable CourseClass chosen) {
        var list = new UnorderedList();
        classes.forEach(one -> list.add(new ListItem(link(one, one.equals(chosen)))));
        return list;
    }

    private static ListItem item(String route, String text) {
        return new ListItem(new Anchor("/" + route, text));
    }

    private static Anchor link(CourseClass one, boolean chosen) {
        var name = new Span(one.name());
        var code = new Span(one.isOpen() ? one.code().printed() : "closed");
        code.addClassNames(one.isOpen() ? "num" : "faint", "xs");
        var link = new Anchor(Desk.path(one, ""));
        link.add(name, code);
        if (chosen) {
            link.getElement().setAttribute("aria-current", "page");
        }
        return link;
    }
}
