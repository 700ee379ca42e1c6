package io.faultline.ui.course;

import com.vaadin.flow.component.HasElement;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.ParentLayout;
import com.vaadin.flow.router.RouterLayout;
import io.faultline.account.person.Person;
import io.faultline.account.person.Role;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.shell.MainLayout;
import io.faultline.ui.shell.Visitor;
import io.faultline.upkeep.ServerWarnings;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The instructor's desk: the classes on the left, the head of the chosen one with its tabs, and one of its
/// pages below.
@ParentLayout(MainLayout.class)
@RolesAllowed(Role.INSTRUCTORS)
public class DeskLayout extends Div implements RouterLayout, BeforeEnterObserver {

    /// A page that needs the whole width: the list of classes makes room.
    public interface Wide {}

    private final Courses courses;
    private final ClassLifecycle lifecycle;
    private final Visitor visitor;
    private final Desk desk;
    private final ServerWarningBanner warnings;
    private final Div list = new Div();
    private final Div head = new Div();
    private final Div page = new Div();
    private @Nullable Around drawn;

    DeskLayout(Courses courses, ClassLifecycle lifecycle, Visitor visitor, Desk desk, Optional<ServerWarnings> server) {
        warnings = new ServerWarningBanner(
                () -> server.map(ServerWarnings::current).orElse(List.of()),
                visitor.person().filter(Person::isAdministrator).isPresent());
        this.courses = courses;
        this.lifecycle = lifecycle;
        this.visitor = visitor;
        this.desk = desk;
        addClassName("teach");
        list.addClassName("class-list-place");
        page.addClassName("class-page");
        var title = new H1("Teach");
        title.addClassNames("sr", "when-wide");
        var pane = new Div(new Div(title, warnings, head), page);
        pane.addClassName("class-pane");
        add(list, pane);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        warnings.refresh();
        var chosen = desk.find(event);
        chosen.ifPresent(one -> desk.requirePermission(one, event.getNavigationTarget()));
        setClassName("wide", Wide.class.isAssignableFrom(event.getNavigationTarget()));
        var around = new Around(
                courses.classes(),
                chosen.map(one -> courses.access(one.id())),
                ClassTabs.segment(event.getLocation()),
                Desk.number(event, Desk.ASSIGNMENT).isEmpty());
        draw(around);
    }

    /// Updates the head of the class after a page has changed one of its settings.
    public static void refreshHead() {
        for (HasElement target : UI.getCurrent().getActiveRouterTargetsChain()) {
            if (target instanceof DeskLayout layout && layout.drawn != null) {
                Around old = layout.drawn;
                layout.draw(new Around(
                        layout.courses.classes(),
                        old.chosen()
                                .map(access -> layout.courses.access(
                                        access.courseClass().id())),
                        old.tab(),
                        old.classPage()));
            }
        }
    }

    private void draw(Around around) {
        if (around.equals(drawn)) {
            return;
        }
        drawn = around;
        list.removeAll();
        list.add(new ClassList(
                courses,
                around.classes(),
                around.chosen().map(ClassAccess::courseClass).orElse(null),
                visitor.person().filter(Person::isAdministrator).isPresent()));
        head.removeAll();
        around.chosen()
                .ifPresent(access ->
                        head.add(new ClassHead(courses, lifecycle, access, around.tab(), around.classPage())));
    }

    /// What the list and the head show; as long as it is the same they are left alone, and keep the focus.
    private record Around(List<CourseClass> classes, Optional<ClassAccess> chosen, String tab, boolean classPage) {}

    @Override
    public void showRouterLayoutContent(HasElement content) {
        page.getElement().removeAllChildren().appendChild(content.getElement());
    }

    @Override
    public void removeRouterLayoutContent(HasElement content) {
        content.getElement().removeFromParent();
    }
}
