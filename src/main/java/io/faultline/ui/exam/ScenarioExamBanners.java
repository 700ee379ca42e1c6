package io.faultline.ui.exam;

import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.course.Assignments;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.DecisionLab;
import io.faultline.ui.shell.Visitor;
import io.faultline.workbench.Workbench;
import java.time.InstantSource;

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

    /// Adds a banner for each scenario exam that the visitor is sitting.
    public void addTo(HasComponents page) {
        if (!visitor.isIn() || visitor.teaches() || visitor.isGuest() || visitor.isLocalProfile()) {
            return;
        }
        for (MyAssignment given : assignments.mine()) {
            if (given.mode() == Mode.EXAM && DecisionLab.is(given.lab())) {
                given.open().ifPresent(open -> {
                    var banner = ExamBanner.following(workbench.enter(open.id()), clock);
                    banner.add(new Anchor("/bench/" + open.id(), "Back to “" + given.title() + "”"));
                    banner.addClassName("in-advisor");
                    page.add(banner);
                });
            }
        }
    }
}
