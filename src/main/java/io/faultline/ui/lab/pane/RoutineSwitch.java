package io.faultline.ui.lab.pane;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.rehearsal.guidance.NotableTimers;

/// Shows or hides what comes again and again while all is well: the cycles of Hyper-V Replica. Hidden at first.
public final class RoutineSwitch extends NativeButton implements Pane {

    /// @param again draws the log anew
    public RoutineSwitch(AttemptLog log, Runnable again) {
        super("Replication cycles");
        addClassNames("btn", "small", "routine");
        press(false);
        setVisible(false);
        addClickListener(click -> {
            log.showRoutine(!log.showsRoutine());
            press(log.showsRoutine());
            again.run();
        });
    }

    private void press(boolean on) {
        getElement().setAttribute("aria-pressed", Boolean.toString(on));
    }

    /// It is there once there is something to hide.
    @Override
    public void show(Glance glance) {
        if (!isVisible()) {
            setVisible(glance.events().stream().anyMatch(entry -> NotableTimers.isRoutine(entry.event())));
        }
    }
}
