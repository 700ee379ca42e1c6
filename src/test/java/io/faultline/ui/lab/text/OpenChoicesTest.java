package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.testing.PlayedLab;
import io.faultline.testing.Screens;
import io.faultline.ui.lab.pane.QuietBench;
import java.time.LocalTime;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class OpenChoicesTest {
    @ParameterizedTest
    @CsvSource({"single, Invoke-Fault, which-uplink, NIC1", "protect, NotMonitoredInCluster, which-vm, APP01"})
    void aLaterCommandAppearsOnceTheQuestionIsAnswered(String step, String command, String check, String answer) {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("team-the-uplinks"), Mode.GUIDED);
        var text = new StepText(
                played.step(step).inMode(Mode.GUIDED), played.lab(), Mode.GUIDED, new QuietBench(), LocalTime.NOON);
        text.show(played.view(), List.of(), WaitOffer.Activity.IDLE);
        while (text.hasNextTask()) {
            text.lookPast();
            text.show(played.view(), List.of(), WaitOffer.Activity.IDLE);
        }
        assertThat(visibleText(text)).contains("Some commands appear").doesNotContain(command);

        played.answer(check, answer);
        text.show(played.view(), List.of(), WaitOffer.Activity.IDLE);
        assertThat(visibleText(text)).contains(command).doesNotContain("Some commands appear");
    }

    private static String visibleText(StepText text) {
        Screens.all(text, NativeButton.class).stream()
                .filter(button -> "false".equals(button.getElement().getAttribute("aria-expanded")))
                .forEach(Screens::click);
        return Screens.all(text, Component.class).stream()
                .filter(part -> (part instanceof RunLine || part instanceof Paragraph) && part.isVisible())
                .map(Screens::text)
                .collect(Collectors.joining());
    }
}
