package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.Awards;
import io.faultline.course.Gradebook;
import io.faultline.course.HealthReviews;
import io.faultline.course.Marking;
import io.faultline.course.assignments.Assignment;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.grades.GradeRow;
import io.faultline.course.incidents.Incidents;
import io.faultline.course.results.AttemptActions;
import io.faultline.ui.course.Desk;
import io.faultline.workbench.model.AttemptId;
import java.time.InstantSource;

/// Makes score sheets: holds what they ask and what they tell.
@SpringComponent
record Sheets(
        Desk desk,
        Gradebook gradebook,
        Marking marking,
        HealthReviews health,
        Awards awards,
        AttemptLabs labs,
        Incidents incidents,
        AttemptActions actions,
        InstantSource clock) {

    /// @param changed called when somebody decided something in it
    SheetPane of(CourseClass one, Assignment given, GradeRow row, AttemptSelection selection, Runnable changed) {
        return new SheetPane(this, one, given, row, selection, changed);
    }

    /// Returns the ticket, cause and status of an incident. It is hidden for any other lab.
    Div describeIncident(AttemptId id) {
        var summary = new Div();
        summary.addClassName("sheet-incident");
        incidents
                .find(id)
                .ifPresentOrElse(
                        incident -> summary.add(
                                new Div(incident.status().label()),
                                new Div("Ticket: " + incident.title()),
                                new Div(incident.describeCauses())),
                        () -> summary.setVisible(false));
        return summary;
    }
}
