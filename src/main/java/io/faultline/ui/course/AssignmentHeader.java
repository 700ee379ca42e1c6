package io.faultline.ui.course;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import org.jspecify.annotations.NullMarked;

/// The title and tabs of an assignment's page. The tabs are links, so each has its own address.
@NullMarked
public final class AssignmentHeader extends Div {

    public enum Tab {
        LEARNERS,
        RESULTS,
        GRADING,
        REGRADE,
        SETTINGS
    }

    private final Nav tabs = new Nav();

    public AssignmentHeader(Desk desk, CourseClass courseClass, Assignment assignment, Tab current) {
        addClassNames("page-head", "assignment-head");
        tabs.addClassName("assignment-tabs");
        tabs.setAriaLabel("Assignment");
        String path = Desk.path(courseClass, "assignments", assignment.id());
        addTab("Learners", path, current == Tab.LEARNERS);
        if (!assignment.isFinalExam()) {
            addLabTabs(desk, courseClass, assignment, current);
        }
        addTab(
                assignment.isPartOfFinalExam() ? "Whole exam" : "Assignment settings",
                assignment.isPartOfFinalExam()
                        ? Desk.path(courseClass, "assignments", assignment.wholeId())
                        : path + "/settings",
                current == Tab.SETTINGS);
        var space = new Span();
        space.addClassName("grow");
        add(new H3(assignment.title()), tabs, space);
    }

    private void addLabTabs(Desk desk, CourseClass courseClass, Assignment assignment, Tab current) {
        String path = Desk.path(courseClass, "assignments", assignment.id());
        addTab("Results", path + "/results", current == Tab.RESULTS);
        if (current == Tab.GRADING || desk.allows(courseClass, ClassPermission.GRADE)) {
            addTab("Grading", Desk.path(courseClass, "marking", assignment.id()), current == Tab.GRADING);
        }
        if (desk.allows(courseClass, ClassPermission.MANAGE)) {
            addTab("Regrade", Desk.path(courseClass, "regrade", assignment.id()), current == Tab.REGRADE);
        }
    }

    private void addTab(String name, String path, boolean current) {
        var link = new Anchor(path, name);
        if (current) {
            link.getElement().setAttribute("aria-current", "page");
        }
        tabs.add(link);
    }
}
