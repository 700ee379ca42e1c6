package io.faultline.ui.workshop.requirements;

import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.WRITES;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.advisor.FieldType;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.workshop.WorkshopInputs;
import io.faultline.planning.workshop.edit.ScenarioProperty;
import io.faultline.planning.workshop.edit.TargetProperties;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Optional;

/// Creates the input for a [ScenarioField], about the existing environment or about the target hardware.
final class QuestionInputs {

    private final FlowState state;
    private final ScenarioBinder binder;

    QuestionInputs(FlowState state) {
        this.state = state;
        binder = new ScenarioBinder(state);
    }

    Component existing(ScenarioField<?> field) {
        String label = field.label();
        if (field.equals(ScenarioField.SECOND_SITE_HOSTS)) {
            return binder.quantity(
                    label,
                    ScenarioProperty.secondSiteHosts(),
                    ScenarioField.SECOND_SITE_HOSTS::type,
                    field.suggestions(),
                    Optional.of(0));
        }
        Component input = input(field, label, false);
        if (field.equals(ScenarioField.PEAK_DURATION) && input instanceof TextField text) {
            state.observe(
                    text,
                    () -> text.setHelperText(LinkSizing.peakContradiction(
                                    state.inputs().scenario().have())
                            .orElse(null)));
        }
        return input;
    }

    Component target(ScenarioField<?> field) {
        Component input = input(field, field.equals(NEW_HOSTS) ? "Processor model" : field.label(), true);
        if (input instanceof TextField text) {
            text.setPlaceholder("Automatic");
        }
        return input;
    }

    /// Returns whether the inventory supplies a value, so that it is not asked for.
    boolean isImported(ScenarioField<?> field) {
        WorkshopInputs inputs = state.inputs();
        return !inputs.given().have().has(field)
                && inputs.scenario().have().has(field)
                && !field.equals(WRITES)
                && inputs.environment()
                        .filter(imported -> imported.questions().contains(field))
                        .isEmpty();
    }

    private <T> Component input(ScenarioField<T> field, String label, boolean target) {
        ScenarioProperty<Optional<T>> property = target ? TargetProperties.value(field) : ScenarioProperty.of(field);
        FieldType<T> type = field.type();
        String none = target ? "Automatic" : "Unknown";
        return switch (type.kind()) {
            case YES_NO -> yesOrNo(label, cast(property), none);
            case CHOICE -> binder.optionalSelect(label, property, none, type.choices(), type.formatter());
            case SIZE, DECIMAL_SIZE, COUNT, PERCENT, BANDWIDTH, WRITE_RATE, DURATION ->
                binder.quantity(
                        label,
                        property,
                        () -> (target ? Holdings.NEW : state.inputs().given().have()).typeOf(field),
                        field.suggestions());
            case PROCESSOR -> ProcessorFields.single(binder, label, cast(property));
            case PROCESSOR_LIST -> ProcessorFields.list(binder, label, cast(property));
            case PURCHASE_LIST -> purchases(cast(property));
        };
    }

    private Component yesOrNo(String label, ScenarioProperty<Optional<Boolean>> property, String none) {
        return binder.segments(
                label,
                property,
                List.of(Optional.of(true), Optional.of(false), Optional.empty()),
                answer -> answer.map(yes -> yes ? "Yes" : "No").orElse(none));
    }

    private Component purchases(ScenarioProperty<Optional<List<Piece>>> property) {
        ScenarioProperty<Boolean> restricted = property.part(
                "", Optional::isPresent, (_, selected) -> selected ? Optional.of(List.of()) : Optional.empty());
        Div items = binder.checkboxes(
                "Permitted purchases (select none to buy nothing)",
                property.part("", pieces -> pieces.orElse(List.of()), (_, pieces) -> Optional.of(pieces)),
                List.of(Piece.values()),
                Piece::title);
        state.observe(items, () -> items.setVisible(binder.read(restricted)));
        return Pieces.div("field-wide", binder.checkbox("Restrict purchases", restricted), items);
    }

    @SuppressWarnings("unchecked") // a field's kind determines the type of its value
    private static <V> ScenarioProperty<V> cast(ScenarioProperty<?> property) {
        return (ScenarioProperty<V>) property;
    }
}
