package io.faultline.ui.course;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.StaffRole;

/// The name of a class, the code that lets people in, and the tabs of its pages.
final class ClassHead extends Div {

    ClassHead(Courses courses, ClassLifecycle lifecycle, ClassAccess access, String tab, boolean withCode) {
        var one = access.courseClass();
        addClassName("class-head");
        var name = new H2(one.name());
        name.setTitle(one.name()); // where it is cut short
        var title = new Div(name);
        title.addClassName("class-title");
        if (!one.isOpen()) {
            var closed = new Span(one.isArchived() ? "archived" : "closed");
            closed.addClassName("tag");
            title.add(closed);
        }
        if (access.role() != StaffRole.OWNER) {
            var role = new Span("Your role: " + access.role().label());
            role.addClassName("tag");
            title.add(role);
        }
        var top = new Div(title);
        if (withCode) {
            top.add(new CodeBox(courses, lifecycle, access));
        }
        top.addClassName("class-top");
        add(top, new ClassTabs(one, tab));
    }
}
