package io.faultline.ui.exam;

import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.coordination.gate.WorkPriority;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.work.PageWork;
import io.faultline.workbench.Workbench;
import java.time.InstantSource;
import java.util.List;

/// Shows the remaining time of scenario exams in the advisor, where they are answered.
@SpringComponent
public final class ScenarioExamBanners {

    private final Assignments assignments;
    private final Workbench workbench;
    private final Visitor visitor;
    private final InstantSource clock;

    ScenarioExamBanners(Assignments assignments, Workbench workbench, Visitor visitor, InstantSource clock) {
        this.assignments = assignments;
        this.workbench = workbench;
        this.visitor = visitor;
        this.clock = clock;
    }

    /// Adds a banner for each scenario exam that the visitor is sitting, and gives the page's assessments the priority
    /// of their open scenario assignments. Call it before the first assessment starts.
    public void addTo(HasComponents page) {
        PageWork.setAdvisorPriority(WorkPriority.NEW_WORK);
        if (!visitor.isIn() || visitor.teaches() || visitor.isGuest() || visitor.isLocalProfile()) {
            return;
        }
        List<MyAssignment> mine = assignments.mine();
        if (mine.stream()
                .anyMatch(given -> DecisionLab.is(given.lab()) && given.open().isPresent())) {
            PageWork.setAdvisorPriority(WorkPriority.OPEN_ATTEMPT);
        }
        for (MyAssignment given : mine) {
            if (given.mode() == Mode.EXAM && DecisionLab.is(given.lab())) {
                given.open().ifPresent(open -> {
                    PageWork.setAdvisorPriority(WorkPriority.EXAM);
                    var banner = ExamBanner.following(workbench.enter(open.id()), clock);
                    banner.add(new Anchor("/bench/" + open.id(), "Back to “" + given.title() + "”"));
                    banner.addClassName("in-advisor");
                    page.add(banner);
                });
            }
        }
    }
}
