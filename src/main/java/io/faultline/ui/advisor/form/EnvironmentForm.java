package io.faultline.ui.advisor.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.ui.advisor.element.Pieces;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// An input for every [ScenarioField]: the essential ones first, the rest in groups that are collapsed while empty.
final class EnvironmentForm extends Div {

    private final Map<ScenarioField<?>, ScenarioInput> inputs = new LinkedHashMap<>();
    private final Holdings initial;

    EnvironmentForm(Holdings initial) {
        this.initial = initial;
        addClassName("environment");
        addEssential(
                "Primary site",
                List.of(
                        ScenarioField.HOSTS,
                        ScenarioField.HOST_MEMORY,
                        ScenarioField.WINDOWS,
                        ScenarioField.PROCESSORS,
                        ScenarioField.SHARED_STORAGE));
        addEssential(
                "Virtual machines", List.of(ScenarioField.VM_COUNT, ScenarioField.VM_MEMORY, ScenarioField.WRITES));
        addEssential(
                "Second site",
                List.of(
                        ScenarioField.SECOND_SITE,
                        ScenarioField.SECOND_SITE_HOSTS,
                        ScenarioField.SECOND_SITE_HOST_MEMORY,
                        ScenarioField.SECOND_SITE_CAPACITY,
                        ScenarioField.BETWEEN_SITES));
        var optional = Pieces.div("optional");
        for (var group : ScenarioField.Group.values()) {
            optional.add(collapsible(group));
        }
        add(Pieces.div("group", new H3("More details"), optional));
        input(ScenarioField.SECOND_SITE_HOSTS).addCommitListener(this::inferSecondSite);
    }

    /// Returns the entered values. Call it only after [FormValidation] has passed.
    Holdings value() {
        Holdings holdings = Holdings.UNKNOWN;
        for (ScenarioInput input : inputs.values()) {
            holdings = input.applyTo(holdings);
        }
        return holdings;
    }

    private void addEssential(String title, List<ScenarioField<?>> fields) {
        add(Pieces.div("group", new H3(title), grid(fields)));
    }

    private NativeDetails collapsible(ScenarioField.Group group) {
        List<ScenarioField<?>> fields = ScenarioField.all().stream()
                .filter(field -> field.group() == group && !inputs.containsKey(field))
                .toList();
        var details = new NativeDetails(group.title(), grid(fields));
        details.setOpen(fields.stream().anyMatch(initial::isRelevant));
        return details;
    }

    private Component grid(List<ScenarioField<?>> fields) {
        var grid = Pieces.div("fields");
        for (ScenarioField<?> field : fields) {
            var input = ScenarioInput.of(field, initial);
            inputs.put(field, input);
            grid.add(input.component());
        }
        return grid;
    }

    /// Entering hosts at a second site answers the question whether there is one.
    private void inferSecondSite() {
        if (value().has(ScenarioField.SECOND_SITE_HOSTS)
                && input(ScenarioField.SECOND_SITE).component() instanceof Tell secondSite
                && secondSite.getValue() == Told.UNKNOWN) {
            secondSite.setValue(Told.YES);
        }
    }

    private ScenarioInput input(ScenarioField<?> field) {
        return Objects.requireNonNull(inputs.get(field));
    }
}
