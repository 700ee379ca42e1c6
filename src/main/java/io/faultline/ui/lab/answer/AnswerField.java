package io.faultline.ui.lab.answer;

import com.vaadin.flow.component.Component;
import io.faultline.lab.Question;
import java.util.Optional;
import java.util.function.Consumer;

/// Where an answer is given.
public sealed interface AnswerField permits NumberAnswer, ChoiceAnswer, TextAnswer {

    /// @param label id of the element that asks
    /// @param give  called when it shall be given without a press of the button
    /// @param draft called with what is being typed or chosen, and not given yet
    static AnswerField of(Question question, String label, Runnable give, Consumer<String> draft) {
        return switch (question.kind()) {
            case NUMBER -> new NumberAnswer(question, label, give, draft);
            case CHOICE -> new ChoiceAnswer(question, label, draft);
            case TEXT -> new TextAnswer(question, label, give, draft);
        };
    }

    Component component();

    /// What is to be sent; none when it cannot be, which is then said at the field.
    Optional<String> take();

    /// What was answered before; the field keeps what is being typed.
    void show(String given);

    /// What was typed before the page was loaded again.
    void resume(String draft);

    /// Whether it holds nothing but what was answered.
    boolean isGiven();

    void enable(boolean enabled);
}
