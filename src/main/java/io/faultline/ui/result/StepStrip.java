package io.faultline.ui.result;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Span;
import io.faultline.lab.Check;
import io.faultline.lab.Step;
import io.faultline.ui.verdict.CheckState;
import java.util.Map;

/// The steps side by side, as wide as they are worth; each leads to its rows.
final class StepStrip extends OrderedList {

    StepStrip(Result result, Map<Step, ? extends Component> sections) {
        addClassName("step-strip");
        getElement().setAttribute("aria-label", "Steps");
        int number = 0;
        for (Map.Entry<Step, ? extends Component> section : sections.entrySet()) {
            number++;
            add(item(result, section.getKey(), number, section.getValue()));
        }
    }

    private static ListItem item(Result result, Step step, int number, Component section) {
        StepScore score = result.score(step);
        Span title = new Span(number + " " + step.title());
        title.addClassName("strip-title");
        Span points = new Span(worth(result, step, score));
        points.addClassNames("num", "strip-points");
        NativeButton button = new NativeButton("", click -> section.getElement().executeJs("""
                this.scrollIntoView({block: 'start', behavior: 'smooth'});
                this.focus({preventScroll: true})"""));
        button.add(
                state(result, step).glyph(),
                title,
                points,
                new ScoreBar(score.earned().doubleValue(), score.waiting(), score.possible()));
        button.getElement().setAttribute("title", step.title());
        ListItem item = new ListItem(button);
        item.getStyle().set("--worth", Integer.toString(Math.max(1, score.possible())));
        return item;
    }

    static String worth(Result result, Step step, StepScore score) {
        if (result.showsPoints()) {
            return score.text();
        }
        return state(result, step) == CheckState.OPEN
                ? "open"
                : state(result, step).key();
    }

    static CheckState state(Result result, Step step) {
        if (!result.showsPoints()) {
            return result.view().step(step.id()).done()
                    ? isTested(result, step) ? CheckState.SUBMITTED : CheckState.DONE
                    : CheckState.OPEN;
        }
        CheckState worst =
                CheckState.combine(result.rows(step).stream().map(Row::state).toList());
        return worst == CheckState.FAILED && result.score(step).earned().signum() > 0 ? CheckState.PARTLY : worst;
    }

    private static boolean isTested(Result result, Step step) {
        return result.lab().checksOf(step).stream().anyMatch(Check::isAcceptance);
    }
}
