package io.faultline.ui.result;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Score;
import java.util.Locale;

/// Points in scale: earned solid, what waits for a person hatched, and an upright where it passes.
final class ScoreBar extends Div {
    ScoreBar(double earned, double waiting, int possible) {
        addClassName("score-bar");
        getElement().setAttribute("aria-hidden", "true");
        if (possible > 0) {
            add(part("earned", earned, possible), part("waits", waiting, possible));
        }
    }

    ScoreBar(Score score, int pass, boolean withoutPredictions) {
        this(score.earned(), score.voided() ? 0 : score.best() - score.earned(), score.possible());
        if (score.possible() > 0) {
            Span upright =
                    new Span(new Span(pass + (withoutPredictions ? " of " + score.possible() : "") + " to pass"));
            upright.addClassName("pass");
            upright.getStyle().set("--at", percent(pass, score.possible()));
            add(upright);
        }
    }

    private static Div part(String name, double points, int possible) {
        Div part = new Div();
        part.addClassName(name);
        part.getStyle().set("--share", percent(points, possible));
        return part;
    }

    private static String percent(double points, int of) {
        return String.format(Locale.ROOT, "%.2f%%", 100.0 * points / of);
    }
}
