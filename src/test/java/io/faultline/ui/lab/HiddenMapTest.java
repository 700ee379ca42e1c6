package io.faultline.ui.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.server.communication.UidlWriter;
import io.faultline.lab.Mode;
import io.faultline.ui.lab.words.Things;
import io.faultline.workbench.Attempt;
import io.faultline.workbench.ModeSeat;
import io.faultline.workbench.model.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Searches everything that the lab page sends for the answers to its diagnosis questions.
@NullMarked
@ViewPackages(classes = HiddenMapTest.class)
class HiddenMapTest extends BrowserlessTest {
    private final StringBuilder sent = new StringBuilder();

    @ParameterizedTest
    @EnumSource(Mode.class)
    void unaidedModesDrawTheCausesOnlyAfterTheDiagnosis(Mode mode) {
        try (var seat = new ModeSeat("replica-is-red", mode)) {
            Attempt attempt = seat.learner(Purpose.PRACTICE);
            var bench = new OpenBench(attempt);
            UI ui = UI.getCurrent();
            ui.add(bench.head(), bench.act(), bench);
            attempt.subscribe(view -> {
                bench.show(view);
                sent.append(new UidlWriter().createUidl(ui, false));
            });
            seat.pass(Duration.ofSeconds(70));
            bench.select(Optional.of(Things.vm("SQL01")));
            seat.pass(Duration.ofSeconds(6));
            boolean unaided = mode == Mode.CHALLENGE || mode == Mode.EXAM;
            for (String cause :
                    List.of("Paused on the replica", "requires resynchronization", "a certificate has expired")) {
                assertThat(sent.indexOf(cause) < 0).as(cause).isEqualTo(unaided);
            }
            assertThat(sent.indexOf(mode == Mode.EXAM ? "The map, the timeline and" : "The map is hidden") >= 0)
                    .isEqualTo(unaided);

            ModeSeat.answerFirstStep(attempt);
            seat.pass(Duration.ofSeconds(1));
            // An exam waits for the questions of the last step too.
            assertThat(sent.indexOf("Paused on the replica") < 0).isEqualTo(mode == Mode.EXAM);
        }
    }
}
