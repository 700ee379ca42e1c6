package io.faultline.ui.course.results;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.ClassResults;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.live.AnswerCharts;
import io.faultline.course.results.AssignmentResults;
import io.faultline.ui.course.AssignmentHeader;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import jakarta.annotation.security.RolesAllowed;

/// The Results tab of an assignment.
@Route(value = Desk.OF_CLASS + "/assignments/:" + Desk.ASSIGNMENT + Desk.NUMBER + "/results", layout = DeskLayout.class)
@PageTitle("Assignment results · Faultline")
@RolesAllowed(Role.INSTRUCTORS)
@StyleSheet("class-results.css")
class AssignmentResultsView extends Div implements BeforeEnterObserver {
    private final Desk desk;
    private final ClassResults results;

    AssignmentResultsView(Desk desk, ClassResults results) {
        this.desk = desk;
        this.results = results;
        addClassName("page");
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        CourseClass courseClass = desk.classAt(event);
        Assignment assignment = desk.assignmentAt(event, courseClass).orElseThrow(NotFoundException::new);
        AssignmentResults found = results.ofAssignment(assignment.id());
        String source = String.valueOf(assignment.id().value());
        var header = new AssignmentHeader(desk, courseClass, assignment, AssignmentHeader.Tab.RESULTS);
        if (found.lab().filter(lab -> !AnswerCharts.questionsOf(lab).isEmpty()).isPresent()) {
            var project = new Anchor(ProjectorView.path(courseClass, source, ""), "Project a question");
            project.addClassName("btn");
            header.add(project);
        }
        removeAll();
        add(header, new AssignmentResultsPane(found, check -> ProjectorView.path(courseClass, source, check)));
    }
}
