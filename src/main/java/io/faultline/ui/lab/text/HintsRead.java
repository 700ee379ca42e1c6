package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.HintBought;
import io.faultline.lab.Hint;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.CauseHint;
import io.faultline.ui.glossary.TermMarker;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Prose;
import io.faultline.workbench.view.LearnerView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The hints of one step that were read, below its text.
final class HintsRead extends Div {
    private static final String SHOW =
            "requestAnimationFrame(() => this.lastElementChild.scrollIntoView({block: 'center'}))";

    private final String step;
    private final Bench bench;
    private List<HintBought> shown = List.of();
    private final Map<Hint, Aside> notes = new LinkedHashMap<>();
    private boolean seen;

    HintsRead(String step, Bench bench) {
        this.step = step;
        this.bench = bench;
        addClassName("hints-read");
        getElement().setAttribute("aria-live", "polite");
    }

    /// Adds the hints that were read since.
    ///
    /// @param current selects those to show: the hints of a finished task are out of date
    void show(LearnerView view, Predicate<Hint> current) {
        List<HintBought> read = view.hintsRead().stream()
                .filter(bought -> bought.step().equals(step))
                .toList();
        if (!read.equals(shown)) {
            read.stream().skip(shown.size()).forEach(bought -> add(bought, view.lab()));
            shown = read;
            if (seen) {
                getElement().executeJs(SHOW);
            }
        }
        notes.forEach((hint, note) -> note.setVisible(current.test(hint)));
        seen = true;
    }

    private void add(HintBought bought, Lab current) {
        current.hintsOf(step).stream()
                .filter(hint -> hint.number() == bought.number())
                .forEach(hint -> {
                    H3 title = new H3(hint.about()
                            .map(CauseHint::title)
                            .orElse(hint.task().isPresent() ? "Hint" : "Hint " + hint.number()));
                    if (bought.cost() > 0 && !current.isIncident()) {
                        Span cost = new Span("−" + bought.cost());
                        cost.addClassNames("tag", "num");
                        title.add(cost);
                    }
                    Aside read = new Aside(title, new Prose(hint.html(), new TermMarker()));
                    hint.about().flatMap(CauseHint::command).ifPresent(line -> {
                        var copy = new RunLine(line, LineUse.COPY, bench);
                        copy.show(false, false);
                        read.add(copy);
                    });
                    read.addClassNames("text-note", "hint-read");
                    notes.put(hint, read);
                    add(read);
                });
    }
}
