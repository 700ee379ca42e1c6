package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.planning.workshop.Facilitation;
import io.faultline.planning.workshop.link.Asking;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.WorkshopContext;
import io.faultline.units.Plural;
import java.util.Optional;
import java.util.stream.Stream;

/// The name and, in the Advisor, the examples. A facilitator can also delete the workshop here.
public final class ScenarioDialog extends FlowDialog {

    private final FlowState state;

    ScenarioDialog(FlowState state) {
        super(state.workshop().isPresent() ? "Workshop settings" : "Scenario and examples");
        this.state = state;
        Div actions = Pieces.div("workshop-row", nameField());
        add(actions);
        state.context().ifPresentOrElse(context -> actions.add(deleteButton(context)), () -> {
            Div cards = Pieces.div("flow-examples");
            Stream.of(Founding.values()).forEach(example -> cards.add(card(example)));
            wide().add(cards);
        });
    }

    public static void open(FlowState state) {
        new ScenarioDialog(state).open();
    }

    private TextField nameField() {
        var name = new TextField(state.workshop().isPresent() ? "Workshop name" : "Scenario name");
        name.setValue(state.name());
        name.setMaxLength(Facilitation.LONGEST_TITLE);
        name.setManualValidation(true);
        name.addClassName("wide");
        name.addValueChangeListener(typed -> {
            Optional<String> refusal = state.workshop().isPresent()
                    ? state.change(context -> context.facilitation().rename(context.id(), typed.getValue()))
                    : state.edit(scenario -> scenario.withName(typed.getValue().strip()));
            name.setErrorMessage(refusal.orElse(""));
            name.setInvalid(refusal.isPresent());
        });
        return name;
    }

    private NativeButton deleteButton(WorkshopContext context) {
        return Controls.confirming(
                "Delete workshop",
                "Delete the workshop?",
                () -> "This deletes its inventory, positions, actions, sandboxes and "
                        + Plural.grouped(
                                state.workshop().orElseThrow().decisions().size(), "decision record")
                        + ". It cannot be undone.",
                () -> {
                    context.forgetSimulations();
                    context.facilitation().delete(context.id());
                    UI.getCurrent().navigate("workshops");
                });
    }

    private static Article card(Founding example) {
        var link = new Anchor("/advisor?" + Asking.CASE + "=" + example.key(), example.title());
        var picture = new ExamplePicture(example);
        return Pieces.in(new Article(), "founding flow-card", picture, new H3(link), new Paragraph(example.story()));
    }
}
