package io.faultline.ui.lab;

import com.vaadin.flow.component.html.NativeButton;
import io.faultline.planning.simulation.Breaker;
import io.faultline.planning.simulation.Limits;
import io.faultline.ui.advisor.FabricReview;
import io.faultline.ui.advisor.simulation.Breaking;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.words.Moments;
import io.faultline.workbench.Workbench;
import io.faultline.workbench.library.Advisors;
import io.faultline.workbench.model.RestrictedException;
import java.time.Duration;

/// Asks the rules about the fabric as it is shown now.
final class ReviewButton extends NativeButton {
    private final BenchPage bench;
    private static final Limits ASKED = Limits.within(Duration.ofMinutes(5));
    private static final Duration DECISION = Duration.ofMinutes(15);

    private final Advisors advisors;

    ReviewButton(BenchPage bench, Advisors advisors, Workbench workbench) {
        super("Check configuration");
        this.bench = bench;
        this.advisors = advisors;

        addClickListener(_ -> {
            RestrictedException.throwIf(workbench.restrictions().advisor());
            bench.last().ifPresent(this::open);
        });
    }

    private void open(Glance glance) {
        var view = glance.view();
        var attempt = bench.attempt();
        new FabricReview(
                        advisors.current(),
                        view.state(),
                        view.now(),
                        attempt.title(),
                        Moments.timeOfDay(view.now(), attempt.startsAt()),
                        new Breaking(
                                "Single and double failures",
                                () -> Breaker.of(attempt.snapshot().join(), ASKED, DECISION)))
                .open();
    }
}
