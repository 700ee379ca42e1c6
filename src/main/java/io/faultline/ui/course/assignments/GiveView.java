package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.course.Desk;
import io.faultline.ui.shell.MainLayout;
import jakarta.annotation.security.RolesAllowed;

/// Which class a scenario is given to: `/give?s=…`, as the advisor links here.
@Route(value = "give", layout = MainLayout.class)
@PageTitle("Assign a scenario · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
class GiveView extends Div implements BeforeEnterObserver {

    private final Courses courses;

    GiveView(Courses courses) {
        this.courses = courses;
        addClassName("give");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        removeAll();
        var query = event.getLocation().getQueryParameters().getQueryString();
        var open = courses.classes().stream()
                .filter(CourseClass::isOpen)
                .filter(one -> courses.access(one.id()).allows(ClassPermission.MANAGE))
                .toList();
        var list = new UnorderedList();
        open.forEach(one -> {
            var link = new Anchor(Desk.path(one, "assignments", "new") + "?" + query, one.name());
            link.addClassNames("btn", "big");
            list.add(new ListItem(link));
        });
        add(
                new H1("Assign this scenario to a class"),
                new Paragraph(
                        open.isEmpty()
                                ? "You have no open class in which you can create assignments. Create one on the Teach page first."
                                : "Learners use the advisor, choose a design and submit a decision record. You grade it with a rubric."),
                list);
    }
}
