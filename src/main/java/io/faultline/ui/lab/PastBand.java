package io.faultline.ui.lab;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.kernel.SimTime;
import io.faultline.ui.lab.tries.RetryDialogs;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Attempt;
import java.util.Optional;

/// Leaves no doubt that this is the past, and leads back.
final class PastBand extends Div {
    PastBand(Attempt attempt, SimTime time, Optional<RetryDialogs> retries) {
        addClassName("past-band");
        getElement().setAttribute("role", "status");
        Span clock = new Span("Viewing " + Moments.timeOfDay(time, attempt.startsAt()));
        clock.addClassNames("past-clock", "num");
        Span told = new Span("in the history (read-only).");
        Anchor back = new Anchor("/bench/" + attempt.id(), "Return to current time");
        back.addClassNames("btn", "small", "primary");
        add(clock, told, back);
        retries.ifPresent(dialogs -> {
            var again = new NativeButton("Try again from here", _ -> dialogs.retry(time));
            again.addClassNames("btn", "small", "primary");
            back.removeClassName("primary");
            add(again);
        });
    }
}
