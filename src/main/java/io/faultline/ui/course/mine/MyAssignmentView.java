package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.NotFoundException;
import com.vaadin.flow.router.PageTitle;
import com.vaadin.flow.router.Route;
import io.faultline.account.person.Role;
import io.faultline.course.assignments.AssignmentId;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.ui.course.Desk;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.ui.shell.MainLayout;
import jakarta.annotation.security.RolesAllowed;
import java.time.InstantSource;
import java.util.List;

/// One assignment of a learner, where a link from a learning platform leads. Opening the page starts nothing. The
/// address of a part shows its final exam.
@Route(value = MyAssignmentView.ROUTE + "/:" + Desk.ASSIGNMENT + Desk.NUMBER, layout = MainLayout.class)
@PageTitle("Assignment · Faultline")
@RolesAllowed(Role.LEARNERS)
public class MyAssignmentView extends Div implements BeforeEnterObserver {

    static final String ROUTE = "assignment";

    private final MineServices services;
    private final InstantSource clock;

    MyAssignmentView(MineServices services, InstantSource clock) {
        this.services = services;
        this.clock = clock;
        addClassName("my-assignment");
    }

    public static String path(AssignmentId id) {
        return "/" + ROUTE + "/" + id.value();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        long id = Desk.number(event, Desk.ASSIGNMENT).orElseThrow(NotFoundException::new);
        MyAssignment assignment = services.assignments().mine().stream()
                .filter(mine -> mine.id().value() == id
                        || mine.parts().stream().anyMatch(part -> part.id().value() == id))
                .findFirst()
                .orElseThrow(NotFoundException::new);
        removeAll();
        add(
                new H1(assignment.className()),
                new YourAssignments(List.of(assignment), services, LocalTimes.ofBrowser(), clock.instant(), true),
                new Paragraph(new Anchor("/", "Show all assignments and labs")));
    }
}
