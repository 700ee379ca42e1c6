package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.ComponentUtil;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.environment.Environment;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import io.faultline.ui.workshop.summary.RecommendationPanel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The one form for the environment: the questions that matter most, then all others by section or by search, and
/// beside them the advice. Each answer is saved on change.
public final class EnvironmentPanel extends FlowDialog {
    private static final int MOST_OPEN_QUESTIONS = 6;

    /// What the Today step needs, and every design.
    private static final List<ScenarioField<?>> BASICS = List.of(
            ScenarioField.HOSTS,
            ScenarioField.HOST_MEMORY,
            ScenarioField.VM_COUNT,
            ScenarioField.VM_MEMORY,
            ScenarioField.ONE_CLUSTER,
            ScenarioField.SHARED_STORAGE);

    private final FlowState state;
    private final EnvironmentQuestions questions;
    private final TextField search = new TextField();
    private final H3 firstTitle = new H3();
    private final Div firstFields = Pieces.div("field-grid");
    private final Div first = Pieces.div("first-questions", firstTitle, firstFields);
    private final Paragraph noMatch = new Paragraph("No question matches.");
    private final List<ScenarioField<?>> suggested = new ArrayList<>();
    private boolean hasSubject;

    private EnvironmentPanel(FlowState state) {
        super("Environment");
        this.state = state;
        questions = new EnvironmentQuestions(state);
        search.setAriaLabel("Find a question");
        search.setPlaceholder("Find a question");
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.setClearButtonVisible(true);
        search.addValueChangeListener(_ -> {
            questions
                    .sections()
                    .forEach(section -> section.setOpen(!search.getValue().isBlank()));
            filter();
        });
        Div sections = Pieces.div("question-sections");
        questions.sections().forEach(sections::add);
        Div form = Pieces.div(
                "environment-form",
                Pieces.div("flow-row", search, Controls.hint("Leave a field empty if you do not know the value.")),
                first,
                noMatch,
                sections);
        add(Pieces.div("environment-panel", form, RecommendationPanel.besideForm(state)));
        addClassName("environment-dialog");
        setWidth("80rem");
        state.observe(form, () -> {
            suggest();
            filter();
        });
    }

    /// Opens the form. If the entered values prevent an assessment, they stand at the top.
    public static void open(FlowState state) {
        WorkshopInputs inputs = state.inputs();
        if (!inputs.problem().isEmpty()) {
            open(
                    state,
                    inputs.problem(),
                    ScenarioField.all().stream()
                            .filter(inputs.given().have()::isRelevant)
                            .toList());
            return;
        }
        var panel = new EnvironmentPanel(state);
        panel.firstTitle.setText("These answers matter most");
        if (inputs.scenario().have().has(ScenarioField.HOSTS)) {
            panel.firstFields.addComponentAsFirst(panel.questions.strategy().input());
        }
        panel.replaceOpenPanel();
    }

    /// Opens the form with the values that answer an open or skipped check at the top.
    public static void open(FlowState state, Check check) {
        List<ScenarioField<?>> fields = Stream.concat(
                        state.selectedDesign().stream(),
                        state.designs().stream().flatMap(designs -> designs.all().stream()))
                .filter(design -> design.requirements().stream()
                        .anyMatch(verdict -> verdict.trace().contains(check)))
                .findFirst()
                .or(state::selectedDesign)
                .map(design ->
                        OpenQuestions.fieldsOf(check, design, state.inputs().scenario()))
                .orElse(List.of());
        EnvironmentPanel panel = about(state, check.text(), fields);
        if (check.topic() == DesignTopic.LIVE_MIGRATION && check.piece() == Piece.SETTING) {
            panel.firstFields.add(panel.questions.maintenanceRto().input());
        }
        panel.replaceOpenPanel();
    }

    /// Opens the form with some values at the top, below a text.
    public static void open(FlowState state, String text, List<ScenarioField<?>> fields) {
        about(state, text, fields).replaceOpenPanel();
    }

    private static EnvironmentPanel about(FlowState state, String text, List<ScenarioField<?>> fields) {
        var panel = new EnvironmentPanel(state);
        panel.hasSubject = true;
        panel.firstTitle.setText(text);
        fields.stream()
                .flatMap(field -> panel.questions.find(field).stream())
                .forEach(question -> panel.firstFields.add(question.input()));
        return panel;
    }

    /// A question can also be opened from the advice in this panel.
    private void replaceOpenPanel() {
        UI ui = UI.getCurrent();
        Optional.ofNullable(ComponentUtil.getData(ui, EnvironmentPanel.class)).ifPresent(EnvironmentPanel::close);
        ComponentUtil.setData(ui, EnvironmentPanel.class, this);
        addOpenedChangeListener(_ -> {
            if (!isOpened()) {
                ComponentUtil.setData(ui, EnvironmentPanel.class, null);
            }
        });
        open();
    }

    /// Adds the questions that have become decisive to the top. None leaves it or moves while the user may be at it.
    private void suggest() {
        if (hasSubject) {
            return;
        }
        for (ScenarioField<?> field : openQuestions()) {
            Optional<FormQuestion> question = questions
                    .find(field)
                    .filter(found -> questions.sections().stream().noneMatch(section -> section.shows(found)));
            if (question.isPresent()
                    && !suggested.contains(field)
                    && suggested.stream().filter(this::isOpen).count() < MOST_OPEN_QUESTIONS) {
                suggested.add(field);
                firstFields.add(question.get().input());
            }
        }
    }

    /// Returns the values without an answer, the most decisive first.
    private List<ScenarioField<?>> openQuestions() {
        Scenario scenario = state.inputs().scenario();
        List<ScenarioField<?>> ranked = state.isOutdated()
                ? List.of()
                : OpenQuestions.ranked(state.designs().orElseThrow().all(), scenario);
        List<ScenarioField<?>> basic =
                state.inputs().environment().map(Environment::questions).orElse(BASICS);
        boolean described = ScenarioAnswer.describesHardware(scenario);
        // Without the last one, Today cannot say what a site failure does.
        return Stream.of(
                        described ? ranked : basic,
                        described ? basic : ranked,
                        List.<ScenarioField<?>>of(ScenarioField.COPIED_DISKS))
                .flatMap(List::stream)
                .filter(field -> isOpen(field) && !OpenQuestions.isForNewHosts(field, scenario))
                .toList();
    }

    private boolean isOpen(ScenarioField<?> field) {
        return !state.inputs().given().have().has(field)
                && questions.find(field).isPresent();
    }

    private void filter() {
        List<String> words = List.of(search.getValue().toLowerCase(Locale.ROOT).split(" ", -1));
        questions.sections().forEach(section -> section.filter(words));
        first.setVisible(firstFields.getChildren().anyMatch(Component::isVisible) || (hasSubject && search.isEmpty()));
        noMatch.setVisible(!first.isVisible() && questions.sections().stream().noneMatch(Component::isVisible));
    }
}
