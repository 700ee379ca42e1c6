package io.faultline.ui.flows;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.rehearsal.Way;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Follows a whole solution on the lab page, up to its result.
class LabSolutionFlowTest extends AbstractBrowserlessFlow {
    private static final int MAX_STEPS = 200;

    private final SimulatedBrowser learner;

    LabSolutionFlowTest(ApplicationContext beans) {
        super(beans);
        learner = newLearner("Sol Solution");
    }

    @Test
    void aLabCanBeFinishedAfterAFailedTask() {
        follow(Way.of("patch-a-host-without-downtime", "wrong-quick-migration"));
        submit();

        assertThat(learner.text()).contains("Failed");
        assertThat(learner.attributes("a", "href")).anyMatch(link -> link.contains("?at="));
    }

    private void follow(Way way) {
        learner.open("/?lab=" + way.lab().id() + "&mode=guided")
                .await(() -> assertThat(text(".task-words")).isNotEmpty());
        learner.send("time-controls", "fl-play", Map.of("playing", false))
                .await(() -> assertThat(text("time-controls")).contains("\"playing\":false"));
        for (var next = way.next(now()); next.isPresent(); next = way.next(now())) {
            if (text(".go-on").startsWith("Continue to")
                    && learner.attributes(".go-on", "class").getFirst().contains("primary")) {
                advanceText();
            }
            switch (next.get()) {
                case Way.Deed.Line(var line) -> run(line);
                case Way.Deed.Answer(var check, var value) -> answer(check, value);
                case Way.Deed.Settle _ -> stepWhile("time-controls", "nextAt");
                case Way.Deed.Wait wait -> throw new IllegalArgumentException("Not supported: " + wait);
            }
        }
    }

    private void run(String line) {
        awaitChange(() -> view("command-line").path("entries").toString(), () -> learner.enterCommand(line));
        stepWhile("command-line", "waits");
        assertThat(text(".notices")).doesNotContain("that you have not entered");
    }

    /// Steps from event to event while the view of an element has this property.
    private void stepWhile(String tag, String property) {
        for (int steps = 0; view(tag).hasNonNull(property); steps++) {
            assertThat(steps).isLessThan(MAX_STEPS);
            awaitChange(
                    () -> view("time-controls") + " " + text(".notices").contains("Paused before a deadline"),
                    () -> learner.send("time-controls", "fl-step", Map.of()));
        }
    }

    private void answer(Check check, String value) {
        for (int steps = 0; !learner.attributes(".now .question-ask", "id").contains("ask-" + check.id()); steps++) {
            assertThat(steps).isLessThan(MAX_STEPS);
            advanceText();
        }
        learner.choose(check.question().orElseThrow().options().stream()
                .filter(option -> option.id().equals(value))
                .findFirst()
                .orElseThrow()
                .text());
        awaitChange(this::position, () -> learner.press(text(".now .question-form .btn")));
        learner.await(() -> assertThat(text(".question-note")).doesNotContain("Saving", "Unsaved"));
    }

    private void advanceText() {
        awaitChange(this::position, () -> learner.press(text(text(".go-on").isEmpty() ? ".read-ahead" : ".go-on")));
    }

    private String position() {
        return learner.attributes(".step-text", "data-step") + " " + learner.attributes(".task", "data-display");
    }

    private void submit() {
        learner.press("Submit").await(() -> assertThat(text(".hand-in")).isNotEmpty());
        learner.press("Submit lab").await(() -> assertThat(text(".result-head")).isNotEmpty());
    }

    private void awaitChange(Supplier<String> shown, Runnable action) {
        String before = shown.get();
        action.run();
        learner.await(Duration.ofMillis(15), () -> assertThat(shown.get()).as(() -> text(".lab-text")).isNotEqualTo(before));
    }

    private SimTime now() {
        return new SimTime(view("time-controls").at("/clock/at").asLong());
    }

    private JsonNode view(String tag) {
        return JsonMapper.shared().readTree(text(tag)).path("view");
    }

    private String text(String selector) {
        return String.join(" ", learner.texts(selector));
    }
}
