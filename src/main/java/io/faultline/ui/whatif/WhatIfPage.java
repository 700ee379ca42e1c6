package io.faultline.ui.whatif;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Location;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A form, the answer in one sentence, its picture and a footer. A subclass fills [#form()] in its constructor, and
/// draws each answer into [#result()]. While a value is invalid, the last picture stays and is dimmed.
@StyleSheet("flow.css")
@StyleSheet("what-if.css")
public abstract class WhatIfPage<A extends WhatIfAnswer> extends Div {

    private static final String REMEMBER_FOCUS = """
            this.addEventListener('focusin', event => this.focusedId = event.target.id);
            new MutationObserver(() => {
              if (this.focusedId && document.activeElement === document.body) {
                document.getElementById(this.focusedId)?.focus({preventScroll: true});
              }
            }).observe(this, {childList: true, subtree: true})""";

    private static final Pattern QUANTITY =
            Pattern.compile("\\d[\\d.,]{0,20} (s|min|h|days|[MGT]B(/s)?|[kMG]bit/s)\\b");

    private record Input(WhatIfValues values, WhatIfRules rules) {}

    private final WhatIfQuestion<? extends A> question;
    private final WhatIfHost host;
    private final WhatIfForm form;
    private final H1 headline = new H1();
    private final Div result = Pieces.div("what-if-result");
    private final Span assumptions = Pieces.span("what-if-assumptions", "");
    private final NativeButton why = Controls.button("Why?", "", this::explain);
    private final NativeButton simulate = Controls.button("Try it in the simulator", "primary", this::simulate);
    private @Nullable Input shown;
    private Optional<A> answer = Optional.empty();

    protected WhatIfPage(WhatIfTopic topic, WhatIfQuestion<? extends A> question, WhatIfHost host) {
        this.question = question;
        this.host = host;
        form = new WhatIfForm(host);
        addClassNames("what-if", "what-if-" + topic.key());
        Div reset = Pieces.div(
                "what-if-reset",
                Controls.link("Clear", () -> host.setValues(WhatIfValues.NONE)),
                Controls.link("Example", () -> host.setValues(question.example())));
        Div status = new Div(headline);
        status.getElement().setAttribute("aria-live", "polite");
        Div actions = Pieces.div("flow-row");
        actions.add(host.actions());
        actions.add(simulate);
        add(
                Pieces.div(
                        "what-if-body",
                        Pieces.div("what-if-headline", status, why),
                        Pieces.div("what-if-side", form, reset),
                        result),
                Pieces.div("flow-footer", assumptions, actions));
        result.setVisible(false); // until there is an answer to draw
        host.observe(this, this::refresh);
    }

    /// Draws an answer. A control that is created again keeps the keyboard focus if it has the same ID.
    protected abstract void render(A answer);

    protected final WhatIfForm form() {
        return form;
    }

    protected final Div result() {
        return result;
    }

    protected final void edit(UnaryOperator<WhatIfValues> change) {
        host.setValues(change.apply(host.values()));
    }

    @Override
    protected void onAttach(AttachEvent event) {
        getElement().executeJs(REMEMBER_FOCUS);
    }

    private void refresh() {
        var input = new Input(host.values(), host.rules());
        if (input.equals(shown)) {
            return;
        }
        shown = input;
        List<Problem> problems = List.of();
        try {
            answer = Optional.of(question.answer(input.values(), input.rules()));
        } catch (ProblemException invalid) {
            answer = Optional.empty();
            problems = invalid.problems();
        }
        form.refresh(problems, answer.map(WhatIfAnswer::readings).orElse(Map.of()));
        setClassName("invalid", answer.isEmpty());
        why.setEnabled(answer.isPresent());
        simulate.setEnabled(answer.isPresent());
        showHeadline(answer.isPresent() ? answer.get().headline() : describe(problems.getFirst()));
        assumptions.setText(answer.map(WhatIfAnswer::assumptions).orElse(""));
        result.setVisible(result.isVisible() || answer.isPresent());
        answer.ifPresent(this::render);
    }

    /// Keeps each number on the same line as its unit.
    private void showHeadline(String text) {
        headline.removeAll();
        Matcher quantity = QUANTITY.matcher(text);
        int end = 0;
        while (quantity.find()) {
            headline.add(
                    new Text(text.substring(end, quantity.start())), Pieces.span("what-if-quantity", quantity.group()));
            end = quantity.end();
        }
        headline.add(new Text(text.substring(end)));
    }

    private String describe(Problem problem) {
        String text = form.hasField(problem.file()) ? problem.message() : problem.message() + " " + problem.maybe();
        return question.options().stream()
                .filter(option ->
                        option.name().equals(problem.file()) && !problem.value().isEmpty())
                .findFirst()
                .map(option -> option.label() + ": " + text)
                .orElse(text)
                .strip();
    }

    private void explain() {
        answer.ifPresent(current -> new TraceDialog(current, host).open());
    }

    /// Returns whether the values are valid.
    public final boolean hasAnswer() {
        return answer.isPresent();
    }

    /// Returns whether an address is the one to which a visitor returns after signing in for a sandbox.
    public static boolean asksForSimulation(Location location) {
        return location.getQueryParameters()
                .getSingleParameter(SandboxDialog.PARAMETER)
                .isPresent();
    }

    public final void simulate() {
        answer.ifPresent(current -> new SandboxDialog(current, host).open());
    }
}
