package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.select.Select;
import io.faultline.advisor.Need;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.facts.DesignTopic;
import io.faultline.planning.result.QuestionFields;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.workshop.edit.DemandProperties;
import io.faultline.planning.workshop.edit.OpenQuestions;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowDialog;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Asks for the values that answer an open or skipped check, or settle a condition.
public final class QuestionDialog {

    private final FlowState state;
    private final QuestionInputs inputs;
    private final Div fields = Pieces.div("field-grid");
    private final Set<ScenarioField<?>> shown = new HashSet<>();

    private QuestionDialog(FlowState state) {
        this.state = state;
        inputs = new QuestionInputs(state);
    }

    public static void open(FlowState state, Check check) {
        new QuestionDialog(state).show(check);
    }

    /// Asks for given fields below a text.
    public static void open(FlowState state, String text, List<ScenarioField<?>> wanted) {
        var dialog = new QuestionDialog(state);
        wanted.stream().filter(dialog::isEditable).forEach(dialog::ask);
        dialog.show(text);
    }

    private void show(Check check) {
        Stream.concat(
                        state.selectedDesign().stream(),
                        state.designs().stream().flatMap(designs -> designs.all().stream()))
                .filter(design -> design.requirements().stream()
                        .anyMatch(verdict -> verdict.trace().contains(check)))
                .findFirst()
                .or(state::selectedDesign)
                .stream()
                .flatMap(design ->
                        OpenQuestions.fieldsOf(check, design, state.inputs().scenario()).stream())
                .filter(this::isEditable)
                .forEach(this::ask);
        if (check.topic() == DesignTopic.LIVE_MIGRATION && check.piece() == Piece.SETTING) {
            fields.add(RequirementRow.duration(
                    new ScenarioBinder(state),
                    "Host maintenance RTO",
                    new DemandProperties(Need.PLANNED_HOST_MAINTENANCE).rto()));
        }
        show(check.text());
    }

    private void show(String text) {
        var more = new Select<ScenarioField<?>>();
        more.setLabel("Another value");
        more.setWidthFull();
        more.setItemLabelGenerator(ScenarioField::label);
        more.setItems(ScenarioField.all().stream().filter(this::isEditable).toList());
        more.addValueChangeListener(_ -> more.getOptionalValue().ifPresent(this::ask));
        new FlowDialog("Open question", new Paragraph(text), fields, more).open();
    }

    private void ask(ScenarioField<?> field) {
        if (shown.add(field)) {
            fields.add(isForNewHosts(field) ? inputs.target(field) : inputs.existing(field));
        }
    }

    /// A stated value stays editable, because it may be the one that contradicts another answer.
    private boolean isEditable(ScenarioField<?> field) {
        Scenario given = state.inputs().given();
        return isForNewHosts(field)
                ? TargetHardware.FIELDS.contains(field)
                : given.have().has(field) || !(inputs.isImported(field) || QuestionFields.isRuledOut(field, given));
    }

    private boolean isForNewHosts(ScenarioField<?> field) {
        return OpenQuestions.isForNewHosts(field, state.inputs().scenario());
    }
}
