package io.faultline.ui.lab.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.textfield.TextArea;
import io.faultline.lab.Question;
import io.faultline.lab.reader.SubmittedRecord;
import java.util.Optional;
import java.util.function.Consumer;

/// A text. It is kept when one leaves the field, once it is long enough; a counter says how far that is.
final class TextAnswer implements AnswerField {
    private static final int MOST = 20_000;

    private final Question question;
    private final TextArea area = new TextArea();
    private String shown = "";

    TextAnswer(Question question, String label, Runnable give, Consumer<String> draft) {
        this.question = question;
        area.addClassName("answer-text");
        area.setAriaLabelledBy(label);
        area.setMaxLength(MOST);
        area.setMinRows(4);
        Unsent.keep(area, label, draft);
        area.addValueChangeListener(change -> count());
        area.addBlurListener(blur -> {
            if (!text().isEmpty() && !text().equals(shown)) {
                give.run();
            }
        });
        count();
    }

    private String text() {
        return area.getValue().strip();
    }

    private void count() {
        int length = SubmittedRecord.ownLength(text());
        int least = question.least();
        String count = length >= least ? length + " characters" : length + " of " + least + " required characters";
        area.setHelperText(length < text().length() ? count + " in your own words" : count);
        if (length >= least) {
            area.setInvalid(false);
        }
    }

    @Override
    public Component component() {
        return area;
    }

    @Override
    public Optional<String> take() {
        int missing = Math.max(1, question.least()) - SubmittedRecord.ownLength(text());
        area.setErrorMessage(
                missing == 1
                        ? "Not saved yet: one more character is needed."
                        : "Not saved yet: " + missing + " more characters are needed.");
        area.setInvalid(missing > 0);
        return area.isInvalid() ? Optional.empty() : Optional.of(text());
    }

    @Override
    public void show(String given) {
        if (!given.equals(shown)) {
            boolean untouched = text().isEmpty() || isGiven();
            shown = given;
            if (untouched) {
                area.setValue(given);
            }
        }
    }

    @Override
    public void resume(String draft) {
        area.setValue(draft);
    }

    @Override
    public boolean isGiven() {
        return text().equals(shown);
    }

    @Override
    public void enable(boolean enabled) {
        area.setReadOnly(!enabled);
    }
}
