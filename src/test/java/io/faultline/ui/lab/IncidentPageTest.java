package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.UidlWriter;
import io.faultline.fabric.event.EventKinds;
import io.faultline.workbench.Seat;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// A lab without a map tells what a cluster tells, and nothing of what really happened.
@ViewPackages(classes = IncidentPageTest.class)
@NullMarked
class IncidentPageTest extends BrowserlessTest {
    private final StringBuilder sent = new StringBuilder();

    @Test
    void logsAndStatesAreSentAndTheTruthIsNot() {
        try (Seat seat = Seat.at("on-call")) {
            IncidentPage bench = new IncidentPage(seat.attempt());
            UI ui = UI.getCurrent();
            ui.add(bench.head(), bench.act(), bench);
            seat.attempt().subscribe(view -> {
                bench.show(view);
                sent.append(new UidlWriter().createUidl(ui, false));
            });
            seat.pass(Duration.ofSeconds(10));
            bench.type("Suspend-ClusterNode HV02 -Drain");
            seat.pass(Duration.ofSeconds(60));
        }

        assertThat(sent).containsPattern("event \\d{4}");
        assertThat(EventKinds.all().sequencedKeySet()).noneMatch(name -> sent.indexOf(name) >= 0);
        assertThat(sent).doesNotContain("Actual state", "caused by the lab scenario", "fabric-map");
    }

    @Test
    void onlyALabThatSaysSoHasNoMap() {
        try (Seat night = Seat.at("on-call");
                Seat day = Seat.at("pull-the-plug")) {
            assertThat(IncidentPage.isUsedFor(night.attempt(), false)).isTrue();
            assertThat(IncidentPage.isUsedFor(day.attempt(), false)).isFalse();
        }
    }
}
