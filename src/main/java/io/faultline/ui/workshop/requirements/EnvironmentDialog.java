package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.QuestionFields;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.workshop.edit.DemandProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Offers every question of a scenario, by section or by search.
public final class EnvironmentDialog {

    private static final String HINT =
            "Describe what you have today. Leave a field empty if you do not know the value.";

    private final FlowState state;
    private final QuestionInputs inputs;
    private final TextField search = new TextField("Find a question");
    private final Paragraph noMatch = new Paragraph("No question matches.");
    private final List<QuestionSection> sections = new ArrayList<>();

    /// A collapsible section, with its inputs by the lowercase text that finds them.
    private record QuestionSection(NativeDetails details, Map<String, Component> inputs) {}

    private EnvironmentDialog(FlowState state) {
        this.state = state;
        inputs = new QuestionInputs(state);
    }

    public static void open(FlowState state) {
        new EnvironmentDialog(state).show();
    }

    /// Asks only where the VMs can recover after a site failure.
    static void openSecondSite(FlowState state) {
        var questions = new EnvironmentDialog(state);
        Div fields = Pieces.div("field-grid");
        for (ScenarioField<?> field : ScenarioField.all()) {
            if (field.group() == ScenarioField.Group.SECOND_SITE) {
                Component input = questions.input(field);
                state.observe(
                        input,
                        () -> input.setVisible(state.inputs().given().have().has(field)
                                || !QuestionFields.isRuledOut(
                                        field, state.inputs().given())));
                fields.add(input);
            }
        }
        new FlowDialog(
                        "Recovery location",
                        Controls.hint(HINT),
                        fields,
                        new RequirementRow(state, new DemandProperties(Need.PLANNED_SITE_MOVE), false))
                .wide()
                .open();
    }

    private void show() {
        for (ScenarioField.Group group : ScenarioField.Group.values()) {
            List<ScenarioField<?>> fields = ScenarioField.all().stream()
                    .filter(field -> field.group() == group)
                    .toList();
            Map<String, Component> questions = new LinkedHashMap<>();
            fields.forEach(field -> questions.put(field.label() + " " + field.key(), input(field)));
            NativeDetails details = addSection(group.title(), questions);
            state.observe(details, () -> {
                long answered = fields.stream()
                        .filter(state.inputs().scenario().have()::isRelevant)
                        .count();
                details.setSummaryText(group.title() + (answered == 0 ? "" : " (" + answered + " answered)"));
            });
        }
        addSection("Requirements", requirements());
        search.setValueChangeMode(ValueChangeMode.LAZY);
        search.setClearButtonVisible(true);
        search.setAutofocus(true);
        search.addValueChangeListener(_ -> filter());
        filter();
        Div list = Pieces.div("question-sections", noMatch);
        sections.forEach(section -> list.add(section.details()));
        var dialog = new FlowDialog("All questions", Controls.hint(HINT), search, list);
        dialog.addClassName("all-questions");
        dialog.wide().open();
    }

    private Component input(ScenarioField<?> field) {
        if (inputs.isImported(field)) {
            var value = new Span();
            state.observe(value, () -> value.setText(assessed(field).orElse("Unknown") + " (from the inventory)"));
            return Pieces.div("field-segments", Pieces.span("field-label", field.label()), value);
        }
        Span note = Pieces.span("dim", "");
        state.observe(
                note,
                () -> note.setText(assessed(field)
                        .filter(used ->
                                !state.inputs().given().have().display(field).equals(Optional.of(used)))
                        .map(used -> "In use, from the inventory: " + used)
                        .orElse("")));
        return new Div(inputs.existing(field), note);
    }

    private Optional<String> assessed(ScenarioField<?> field) {
        return state.inputs().scenario().have().display(field);
    }

    /// Unlike the step's checkboxes, these inputs tell "no" from "unknown".
    private Map<String, Component> requirements() {
        var binder = new ScenarioBinder(state);
        Map<String, Component> questions = new LinkedHashMap<>();
        for (Need need : Need.values()) {
            String title = ScenarioTerms.title(need);
            questions.put(title, binder.yesOrNo(title, new DemandProperties(need).wanted()));
        }
        String label = "Host maintenance RTO, if downtime is acceptable";
        questions.put(
                label,
                RequirementRow.duration(binder, label, new DemandProperties(Need.PLANNED_HOST_MAINTENANCE).rto()));
        return questions;
    }

    private NativeDetails addSection(String title, Map<String, Component> questions) {
        var details = new NativeDetails(
                title, Pieces.div("field-grid", questions.values().toArray(Component[]::new)));
        Map<String, Component> byText = new HashMap<>();
        questions.forEach((text, input) -> byText.put((title + " " + text).toLowerCase(Locale.ROOT), input));
        sections.add(new QuestionSection(details, byText));
        return details;
    }

    private void filter() {
        List<String> words = List.of(search.getValue().toLowerCase(Locale.ROOT).split(" ", -1));
        for (QuestionSection section : sections) {
            section.inputs()
                    .forEach((text, input) -> input.setVisible(words.stream().allMatch(text::contains)));
            section.details().setVisible(section.inputs().values().stream().anyMatch(Component::isVisible));
            section.details().setOpen(!search.getValue().isBlank());
        }
        noMatch.setVisible(
                sections.stream().noneMatch(section -> section.details().isVisible()));
    }
}
