package io.faultline.ui.course.assignments;

import com.vaadin.flow.spring.annotation.SpringComponent;
import io.faultline.lab.Mode;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.ui.course.Desk;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.model.Task;
import io.faultline.workbench.model.Terms;
import java.util.random.RandomGenerator;

/// Opens a lab for the instructor as a learner would meet it: an attempt of their own, which counts nowhere.
@SpringComponent
class Preview {

    private static final long ANY_VARIANT = 1;

    private final Workbench workbench;
    private final RandomGenerator random;

    Preview(Workbench workbench, RandomGenerator random) {
        this.random = random;
        this.workbench = workbench;
    }

    /// @param hash of the revision; empty for the one that is offered now
    void open(String lab, Mode mode, String hash) {
        long seed = IncidentSeries.ofId(lab).isPresent() ? random.nextLong() : ANY_VARIANT;
        var attempt = workbench.open(new Task.OfLab(lab), new Terms(mode, seed, hash));
        Desk.go("/bench/" + attempt);
    }
}
