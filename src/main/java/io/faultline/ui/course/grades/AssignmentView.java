package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.HasDynamicTitle;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.PersonId;
import io.faultline.account.person.Role;
import io.faultline.course.assignments.Assignment;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.DeskLayout;
import jakarta.annotation.security.RolesAllowed;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The page of an assignment, on its Learners tab.
@NullMarked
@Route(value = Desk.OF_CLASS + "/assignments" + AssignmentView.ID + AssignmentView.LEARNER, layout = DeskLayout.class)
@RolesAllowed(Role.INSTRUCTORS)
class AssignmentView extends Div implements BeforeEnterObserver, HasDynamicTitle {

    static final String ID = "/:" + Desk.ASSIGNMENT + Desk.NUMBER;
    static final String LEARNER = "/:learner?" + Desk.NUMBER;

    private final AssignmentServices services;
    private @Nullable Assignment shown;
    private @Nullable LearnersPane pane;

    AssignmentView(AssignmentServices services) {
        this.services = services;
        setHeightFull();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        var courseClass = services.desk().classAt(event);
        var assignment = services.desk().partOrWholeAt(event, courseClass).orElseThrow(NotFoundException::new);
        LearnersPane current = pane;
        if (current == null || !assignment.equals(shown)) {
            current = new LearnersPane(services, courseClass, assignment);
            pane = current;
            shown = assignment;
            removeAll();
            add(current);
        }
        current.select(Desk.number(event, "learner").map(PersonId::new));
    }

    @Override
    public String getPageTitle() {
        return (shown == null ? "Assignment" : shown.title()) + " · Faultline";
    }
}
