package io.faultline.ui.lab.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.vaadin.browserless.BrowserlessTest;
import com.vaadin.browserless.ViewPackages;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import io.faultline.lab.Mode;
import io.faultline.testing.PlayedLab;
import io.faultline.ui.lab.pane.QuietBench;
import io.faultline.workbench.view.LearnerView;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A page that is left open is shown a view each second. What it has out of sight may not keep any of them.
@ViewPackages(classes = LongOpenPageTest.class)
class LongOpenPageTest extends BrowserlessTest {
    private static final int AN_HOUR = 3_600;

    private final PlayedLab played = PlayedLab.in(Mode.ASSISTED).throughThePause();

    @Test
    void questionsOutOfSightPileNothingUpInAnHour() {
        Div turnedAway = new Div();
        turnedAway.setVisible(false);
        List<QuestionCard> cards = new ArrayList<>();
        for (String id : List.of("guess", "why", "essay")) {
            var check = played.check(id);
            var card = new QuestionCard(check, check.question().orElseThrow(), new QuietBench(), LocalTime.of(10, 0));
            cards.add(card);
            turnedAway.add(card);
        }
        UI.getCurrent().add(turnedAway);
        scripts();
        for (int second = 0; second < AN_HOUR; second++) {
            show(cards);
            scripts();
        }
        turnedAway.setVisible(true);
        assertThat(scripts()).isLessThan(50);
    }

    private void show(List<QuestionCard> cards) {
        LearnerView view = played.view();
        cards.forEach(card -> card.show(view));
    }

    /// What the browser is told to run now.
    private static int scripts() {
        var page = UI.getCurrent().getInternals();
        page.getStateTree().runExecutionsBeforeClientResponse();
        return page.dumpPendingJavaScriptInvocations().size();
    }
}
