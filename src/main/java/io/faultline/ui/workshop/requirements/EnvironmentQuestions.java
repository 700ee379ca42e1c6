package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.planning.result.QuestionFields;
import io.faultline.planning.result.verdict.ScenarioTerms;
import io.faultline.planning.workshop.edit.DemandProperties;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// All questions about the environment and the new hardware, each with one input, in their sections.
final class EnvironmentQuestions {
    private final FlowState state;
    private final QuestionInputs inputs;
    private final Map<ScenarioField<?>, FormQuestion> existing = new LinkedHashMap<>();
    private final Map<ScenarioField<?>, FormQuestion> planned = new LinkedHashMap<>();
    private final List<QuestionSection> sections = new ArrayList<>();
    private final FormQuestion strategy;
    private final FormQuestion maintenanceRto;

    EnvironmentQuestions(FlowState state) {
        this.state = state;
        inputs = new QuestionInputs(state);
        Stream.of(ScenarioField.Group.values()).forEach(this::addSection);
        for (ScenarioField<?> field : TargetHardware.FIELDS) {
            planned.put(
                    field,
                    new FormQuestion(
                            words(field),
                            inputs.target(field),
                            () -> given().target().accepts(field)));
        }
        strategy = NewHardwareQuestions.strategy(state);
        sections.add(NewHardwareQuestions.section(state, strategy, planned.values()));

        // Unlike the checkboxes of the Requirements step, these inputs tell "no" from "unknown".
        var binder = new ScenarioBinder(state);
        List<FormQuestion> needs = new ArrayList<>();
        for (Need need : Need.values()) {
            String title = ScenarioTerms.title(need);
            needs.add(new FormQuestion(title, binder.yesOrNo(title, new DemandProperties(need).wanted())));
        }
        String label = "Host maintenance RTO, if downtime is acceptable";
        maintenanceRto = new FormQuestion(
                label,
                RequirementRow.duration(binder, label, new DemandProperties(Need.PLANNED_HOST_MAINTENANCE).rto()));
        needs.add(maintenanceRto);
        sections.add(new QuestionSection("Requirements", needs));
    }

    List<QuestionSection> sections() {
        return sections;
    }

    FormQuestion strategy() {
        return strategy;
    }

    FormQuestion maintenanceRto() {
        return maintenanceRto;
    }

    /// Returns the question that sets a value for the designs; empty if the user cannot set it.
    Optional<FormQuestion> find(ScenarioField<?> field) {
        if (OpenQuestions.isForNewHosts(field, state.inputs().scenario())) {
            return Optional.ofNullable(planned.get(field));
        }
        return Optional.ofNullable(existing.get(field))
                .filter(question ->
                        !inputs.isImported(field) && question.applies().getAsBoolean());
    }

    private void addSection(ScenarioField.Group group) {
        List<ScenarioField<?>> fields = ScenarioField.all().stream()
                .filter(field -> field.group() == group)
                .toList();
        List<FormQuestion> questions = new ArrayList<>();
        for (ScenarioField<?> field : fields) {
            var question = new FormQuestion(
                    words(field),
                    input(field),
                    () -> given().have().has(field) || !QuestionFields.isRuledOut(field, given()));
            existing.put(field, question);
            questions.add(question);
        }
        var section = new QuestionSection(group.title(), questions);
        state.observe(
                section,
                () -> section.showAnswered(fields.stream()
                        .filter(state.inputs().scenario().have()::isRelevant)
                        .count()));
        sections.add(section);
    }

    private static String words(ScenarioField<?> field) {
        return field.label() + " " + field.key();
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
                        .filter(used -> !given().have().display(field).equals(Optional.of(used)))
                        .map(used -> "In use, from the inventory: " + used)
                        .orElse("")));
        return new Div(inputs.existing(field), note);
    }

    private Optional<String> assessed(ScenarioField<?> field) {
        return state.inputs().scenario().have().display(field);
    }

    private Scenario given() {
        return state.inputs().given();
    }
}
