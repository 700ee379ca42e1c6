package io.faultline.bench.learners;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConsoleAnswerTest {
    private static final String LINE = "\"64\":{\"kind\":\"line\",\"text\":\"Set-VM 1\"}";

    @Test
    void aLineWithoutOutputIsAcknowledged() {
        assertThat(ConsoleAnswer.find(pushed(LINE), "Set-VM 1")).contains(ConsoleAnswer.ACKNOWLEDGED);
    }

    @Test
    void aLineWithAnyOutputIsNotAcknowledged() {
        String message = pushed(LINE + ",\"65\":{\"kind\":\"text\",\"text\":\"Not saved.\"}");

        assertThat(ConsoleAnswer.find(message, "Set-VM 1")).contains(new ConsoleAnswer("refused: Not saved."));
    }

    @Test
    void anotherLineOrAMentionElsewhereIsNoAnswer() {
        assertThat(ConsoleAnswer.find(pushed(LINE), "Set-VM")).isEmpty();
        assertThat(ConsoleAnswer.find("{\"changes\":[{\"key\":\"queued\",\"text\":\"Set-VM 1\"}]}", "Set-VM 1"))
                .isEmpty();
    }

    private static String pushed(String entries) {
        String frame = "{\"seq\":2,\"diff\":{\"entries\":{" + entries + "}}}";
        return "120|for(;;);[{\"execute\":[[\"" + frame.replace("\"", "\\\"") + "\"]]}]";
    }
}
