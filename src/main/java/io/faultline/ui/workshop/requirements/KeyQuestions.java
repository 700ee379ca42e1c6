package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.QuestionFields;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Asks the few questions that can change the recommendation. Once the user has started on them, they stay in
/// place until the next ones are requested.
final class KeyQuestions extends Div {

    private static final int MAX_QUESTIONS = 3;

    private final FlowState state;
    private final QuestionInputs inputs;
    private final Predicate<ScenarioField<?>> askedElsewhere;
    private final Map<ScenarioField<?>, Component> shown = new LinkedHashMap<>();
    private final Div fields = Pieces.div("field-grid");
    private final H2 title = new H2();
    private final NativeButton next = Controls.link("Next questions", this::showNext);
    private List<ScenarioField<?>> ranked = List.of();
    private int rankedVersion = -1;
    private boolean focused;
    private boolean paged;

    KeyQuestions(FlowState state, Predicate<ScenarioField<?>> askedElsewhere) {
        this.state = state;
        this.askedElsewhere = askedElsewhere;
        inputs = new QuestionInputs(state);
        addClassName("key-questions");
        title.getElement().setAttribute("tabindex", "-1");
        fields.getElement().addEventListener("focusin", _ -> focused = true);
        fields.getElement()
                .addEventListener("focusout", _ -> focused = false)
                .setFilter("!element.contains(event.relatedTarget)");
        add(
                Pieces.div(
                        "flow-row", title, next, Controls.link("All questions", () -> EnvironmentDialog.open(state))),
                fields);
        state.observe(this, this::refresh);
    }

    private void refresh() {
        Scenario scenario = state.inputs().scenario();
        if (!state.isOutdated() && rankedVersion != state.resultVersion()) {
            rankedVersion = state.resultVersion();
            List<ScenarioField<?>> latest =
                    OpenQuestions.ranked(state.designs().orElseThrow().all(), scenario);
            paged = paged && latest.equals(ranked);
            ranked = latest;
        }
        List<ScenarioField<?>> open = unanswered();
        boolean started = focused || paged || shown.keySet().stream().anyMatch(this::hasEntry);
        Stream<ScenarioField<?>> kept = shown.keySet().stream()
                .filter(field -> started && (hasEntry(field) || open.contains(field) || (focused && applies(field))));
        show(Stream.concat(kept, open.stream()));
        next.setVisible(!shown.keySet().containsAll(open));
        title.setText(
                shown.isEmpty() ? "More about your environment" : "These answers could change the recommendation");
    }

    /// After an answer, the most decisive questions come next. Without one, the user is skipping those shown.
    private void showNext() {
        List<ScenarioField<?>> open = new ArrayList<>(unanswered());
        if (open.containsAll(shown.keySet())) {
            Collections.rotate(
                    open, -1 - shown.keySet().stream().map(open::indexOf).reduce(-1, (_, last) -> last));
        }
        paged = true;
        show(open.stream());
        refresh();
        title.getElement().callJsFunction("focus");
    }

    private List<ScenarioField<?>> unanswered() {
        return ranked.stream()
                .filter(field ->
                        applies(field) && !state.inputs().given().have().has(field))
                .toList();
    }

    private boolean applies(ScenarioField<?> field) {
        Scenario scenario = state.inputs().scenario();
        return !askedElsewhere.test(field)
                && !QuestionFields.isRuledOut(field, scenario)
                && !OpenQuestions.isForNewHosts(field, scenario);
    }

    private boolean hasEntry(ScenarioField<?> field) {
        return state.inputs().given().have().has(field)
                || (shown.get(field) instanceof TextField text && !text.isEmpty());
    }

    /// Leaves an input attached if its position is unchanged, so that it keeps the focus.
    private void show(Stream<ScenarioField<?>> candidates) {
        List<ScenarioField<?>> questions =
                candidates.distinct().limit(MAX_QUESTIONS).toList();
        Map<ScenarioField<?>, Component> before = new HashMap<>(shown);
        shown.clear();
        questions.forEach(field -> shown.put(field, before.computeIfAbsent(field, inputs::existing)));
        fields.remove(fields.getChildren()
                .filter(input -> !shown.containsValue(input))
                .toList());
        int index = 0;
        for (Component input : shown.values()) {
            if (fields.indexOf(input) != index) {
                fields.addComponentAtIndex(index, input);
            }
            index++;
        }
    }
}
