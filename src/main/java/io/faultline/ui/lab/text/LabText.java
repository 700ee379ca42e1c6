package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Footer;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Sheet;
import io.faultline.grading.Verdict;
import io.faultline.lab.Lab;
import io.faultline.lab.Mode;
import io.faultline.lab.Step;
import io.faultline.ui.lab.intro.Introduction;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.Glance;
import io.faultline.ui.lab.pane.Pane;
import io.faultline.ui.verdict.Telling;
import io.faultline.workbench.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The left pane: the lab's text, step by step, with tasks that tick when they are true. Without a lab it says what a
/// free bench is for. Enter gives the next line of the text, unless somebody types, or has gone by keys to a thing
/// that takes it. A step that one comes back to has kept what was begun in it.
public final class LabText extends Div implements Pane {
    private static final String ENTER = """
            const pane = this;
            const listen = on => ['pointerdown', 'keydown'].forEach(type =>
                document[on ? 'addEventListener' : 'removeEventListener'](type, pane.enterKey));
            if (pane.enterKey) listen(false);
            let pointed = false;
            pane.enterKey = event => {
                if (!pane.isConnected) { listen(false); return; }
                if (event.type === 'pointerdown' || event.key === 'Tab') pointed = event.type === 'pointerdown';
                const at = document.activeElement;
                const free = at.matches('body, article, h1, .asked-card')
                    || pointed && at.matches('time-controls, bench-dock, .lab-text :is(button, vaadin-radio-button, input[type=radio])');
                if (event.key !== 'Enter' || event.defaultPrevented || !free) return;
                const next = pane.querySelector('.run.next');
                if (next) { event.preventDefault(); next.click(); next.classList.remove('next'); } // once, however late the answer
            };
            listen(true);
            """;

    private final Bench bench;
    private final Attempt attempt;
    private final Article article = new Article();
    private final NativeButton next = new NativeButton();
    private final Span end = new Span();
    private final StepTabs tabs;
    private final HouseRules rules;
    private final List<String> typed = new ArrayList<>();
    private final Map<Integer, StepText> texts = new TreeMap<>();
    private final Optional<HintBar> hint;
    private Optional<Lab> lab;
    private final Optional<Introduction> introduction;
    private @Nullable StepText text;
    private @Nullable Glance last;
    private int shown = -1;

    public LabText(Bench bench, Attempt attempt) {
        this.bench = bench;
        this.attempt = attempt;
        this.lab = attempt.lab();
        this.introduction = Introduction.of(bench, attempt.task());
        addClassName("lab-text");
        article.getElement().setAttribute("tabindex", "-1");
        tabs = new StepTabs(lab.map(Lab::steps).orElse(List.of()), this::turnTo);
        rules = new HouseRules(lab, attempt.startsAt());
        hint = lab.map(of -> new HintBar(of, attempt.mode(), bench, attempt::timeAt));
        next.addClassName("btn");
        next.addClickListener(click -> {
            turnTo(shown + 1);
            article.getElement().executeJs("this.focus({preventScroll: true})");
        });
        if (lab.isEmpty()) {
            introduction.ifPresentOrElse(this::add, () -> add(new FreeBench(bench, attempt.task())));
            return;
        }
        Span gap = new Span();
        gap.addClassName("grow");
        end.addClassName("told");
        end.setVisible(false);
        Footer footer = new Footer(gap, end, next);
        hint.ifPresent(footer::addComponentAsFirst);
        add(tabs, article, footer);
        addComponentAtIndex(indexOf(article) + 1, InSight.keep(article));
        addAttachListener(attach -> getElement().executeJs(ENTER));
    }

    @Override
    public void showConsole(Glance later) {
        show(later);
    }

    @Override
    public void show(Glance glance) {
        last = glance;
        introduction.ifPresent(pane -> pane.show(glance));
        glance.view().newConsole().forEach(entry -> typed.add(entry.typed().strip()));
        showSheet(glance);
    }

    private void showSheet(Glance glance) {
        followDisclosure();
        lab.ifPresent(of -> glance.view().sheet().ifPresent(sheet -> show(of, sheet)));
    }

    /// An exam reveals its tasks one by one, and its explanations at the end. Unchanged steps keep their drafts.
    @SuppressWarnings("ReferenceEquality") // the attempt returns the same instance while nothing changes
    private void followDisclosure() {
        Lab before = lab.orElse(null);
        Lab now = attempt.lab().orElse(null);
        if (before == null || now == null || before == now) {
            return;
        }
        lab = Optional.of(now);
        texts.entrySet().removeIf(entry -> {
            Step step = now.steps().get(entry.getKey());
            boolean same = step.equals(before.steps().get(entry.getKey()))
                    && now.checksOf(step).equals(before.checksOf(step));
            return !same && !entry.getValue().extendTo(step, now);
        });
        if (shown >= 0 && !texts.containsKey(shown)) {
            turnTo(shown);
        }
    }

    private void show(Lab of, Sheet sheet) {
        if (shown < 0) {
            turnTo(first(of, sheet));
        }
        Telling telling = Telling.of(attempt, sheet.handedIn());
        tabs.show(of, sheet);
        rules.show(sheet, telling);
        hint.ifPresent(bar -> bar.show(of.steps().get(shown), sheet));
        StepText now = text;
        if (now != null) {
            now.show(sheet, typed, telling);
            next.setClassName("primary", now.isDone(sheet) && !sheet.handedIn());
            end.setText(
                    sheet.verdicts().stream().anyMatch(Verdict::wasUndone)
                            ? "A task no longer holds. Restore it before you submit the lab."
                            : sheet.answers().stream().allMatch(answer -> answer.isGiven() || answer.isLocked())
                                    ? (sheet.skipped().isEmpty() ? "All steps are complete." : "No step is open.")
                                            + " You can submit the lab."
                                    : "Some questions are not answered yet. Answer them before you submit the lab.");
            end.setVisible(!next.isVisible()
                    && !sheet.handedIn()
                    && of.steps().stream().map(Step::id).allMatch(sheet.done()::contains));
        }
    }

    /// The step that comes back after a reload: the first one that is not done.
    static int first(Lab lab, Sheet sheet) {
        for (int i = 0; i < lab.steps().size(); i++) {
            if (!sheet.done().contains(lab.steps().get(i).id())) {
                return i;
            }
        }
        return lab.steps().size() - 1;
    }

    private void turnTo(int index) {
        Lab of = lab.orElseThrow();
        if (index < 0 || index >= of.steps().size()) {
            return;
        }
        boolean turned = shown >= 0;
        shown = index;
        Step step = of.steps().get(index);
        StepText turnedTo = texts.computeIfAbsent(
                index, _ -> new StepText(step, of, attempt.mode(), bench, attempt.startsAt()).withTests(attempt));
        text = turnedTo;
        article.removeAll();
        article.add(turnedTo);
        bench.stepAction(step).ifPresent(turnedTo::placeRetryButton);
        article.add(rules);
        if (attempt.mode() != Mode.EXAM) {
            article.add(new GlossaryLink());
        }
        article.getElement().setAttribute("aria-labelledby", StepTabs.id(index));
        tabs.choose(index);
        bench.turned(step);
        next.setVisible(index + 1 < of.steps().size());
        next.setText("Step " + (index + 2) + " ›");
        if (turned) {
            article.getElement().executeJs("this.scrollTop = 0");
            Glance now = last;
            if (now != null) {
                showSheet(now);
            }
        }
    }
}
