package io.faultline.ui.whatif.cpu;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.cpu.HostProcessor;
import io.faultline.planning.whatif.cpu.ProcessorEntry;
import io.faultline.planning.whatif.cpu.ProcessorQuestion;
import io.faultline.source.Problem;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.whatif.WhatIfForm;
import io.faultline.ui.workshop.Controls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// One field for each processor, with the recognized generation or a suggestion under it.
final class ProcessorList extends Div {

    private static final int FEWEST_FIELDS = 2;

    private final Consumer<List<String>> changed;
    /// Unlike the values, the fields include empty ones.
    private final List<TextField> fields = new ArrayList<>();

    private final Div rows = Pieces.div("cpu-fields");
    private final NativeButton addButton =
            Controls.link("Add a processor", () -> addField().focus());
    private boolean refreshing;

    ProcessorList(Consumer<List<String>> changed) {
        this.changed = changed;
        addClassName("cpu-list");
        getElement().setAttribute("role", "group").setAttribute("aria-label", ProcessorQuestion.PROCESSOR.label());
        add(Pieces.span("what-if-label", ProcessorQuestion.PROCESSOR.label()), rows, addButton);
    }

    void show(WhatIfValues values) {
        List<String> names = values.all(ProcessorQuestion.PROCESSOR);
        if (!names.equals(names()) || fields.isEmpty()) {
            fill(names);
        }
        var entries = ProcessorEntry.readAll(values).iterator();
        for (TextField field : fields) {
            Optional<ProcessorEntry> entry =
                    field.getValue().isBlank() ? Optional.empty() : Optional.of(entries.next());
            Optional<Problem> problem = entry.flatMap(ProcessorEntry::problem);
            field.setHelperText(entry.flatMap(ProcessorEntry::processor)
                    .map(HostProcessor::recognized)
                    .orElse(null));
            field.setErrorMessage(
                    problem.map(each -> "Left out. " + each.maybe()).orElse(""));
            field.setInvalid(problem.isPresent());
        }
    }

    private void fill(List<String> names) {
        int count = Math.max(FEWEST_FIELDS, names.size());
        while (fields.size() > count) {
            rows.remove(fields.removeLast());
        }
        while (fields.size() < count) {
            addField();
        }
        refreshing = true;
        for (int index = 0; index < count; index++) {
            fields.get(index).setValue(index < names.size() ? names.get(index) : "");
        }
        refreshing = false;
        number();
    }

    private TextField addField() {
        TextField field = WhatIfForm.typingField();
        field.setPlaceholder("Model or generation");
        var remove = new NativeButton("×", _ -> removeField(field));
        remove.addClassName("cpu-remove");
        field.setSuffixComponent(remove);
        field.addValueChangeListener(_ -> {
            if (!refreshing) {
                changed.accept(names());
            }
        });
        fields.add(field);
        rows.add(field);
        number();
        return field;
    }

    private void removeField(TextField field) {
        int index = fields.indexOf(field);
        if (index < 0) {
            return;
        }
        if (fields.size() > FEWEST_FIELDS) {
            rows.remove(fields.remove(index));
            number();
            changed.accept(names());
        } else {
            field.clear();
        }
        fields.get(Math.min(index, fields.size() - 1)).focus();
    }

    private void number() {
        int number = 1;
        for (TextField field : fields) {
            field.setId("processor-" + number);
            field.setAriaLabel("Processor " + number);
            field.getSuffixComponent().getElement().setAttribute("aria-label", "Remove processor " + number);
            number++;
        }
        addButton.setVisible(fields.size() < ProcessorQuestion.MOST_PROCESSORS);
    }

    private List<String> names() {
        return fields.stream()
                .map(field -> field.getValue().strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
