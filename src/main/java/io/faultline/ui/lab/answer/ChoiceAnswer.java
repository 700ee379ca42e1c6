package io.faultline.ui.lab.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.radiobutton.RadioButtonGroup;
import com.vaadin.flow.component.radiobutton.RadioGroupVariant;
import io.faultline.lab.Question;
import java.util.Optional;
import java.util.function.Consumer;

/// One of several options.
final class ChoiceAnswer implements AnswerField {
    private final RadioButtonGroup<Question.Option> group = new RadioButtonGroup<>();
    private final Question question;
    private String shown = "";

    ChoiceAnswer(Question question, String label, Consumer<String> draft) {
        this.question = question;
        group.setItems(question.options());
        group.setItemLabelGenerator(Question.Option::text);
        group.addThemeVariants(RadioGroupVariant.LUMO_VERTICAL);
        group.setAriaLabelledBy(label);
        group.addValueChangeListener(change -> {
            group.setInvalid(false);
            if (change.isFromClient()) {
                draft.accept(chosen().orElse(""));
            }
        });
    }

    @Override
    public Component component() {
        return group;
    }

    @Override
    public Optional<String> take() {
        Optional<String> chosen = chosen();
        group.setErrorMessage("Select an answer.");
        group.setInvalid(chosen.isEmpty());
        return chosen;
    }

    @Override
    public void show(String given) {
        if (!given.equals(shown)) {
            boolean untouched = chosen().isEmpty() || isGiven();
            shown = given;
            if (untouched) {
                resume(given);
            }
        }
    }

    @Override
    public void resume(String draft) {
        question.options().stream()
                .filter(option -> option.id().equals(draft))
                .findFirst()
                .ifPresent(group::setValue);
    }

    @Override
    public boolean isGiven() {
        return chosen().orElse("").equals(shown);
    }

    private Optional<String> chosen() {
        return group.getOptionalValue().map(Question.Option::id);
    }

    /// Only when it changes: the group calls a script each time, and Vaadin keeps those of what is out of sight.
    @Override
    public void enable(boolean enabled) {
        if (group.isReadOnly() == enabled) {
            group.setReadOnly(!enabled);
        }
    }
}
