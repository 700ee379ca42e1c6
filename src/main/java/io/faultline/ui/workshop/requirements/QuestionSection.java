package io.faultline.ui.workshop.requirements;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import io.faultline.ui.advisor.element.Pieces;
import java.util.List;
import java.util.Locale;

/// A part of the [EnvironmentPanel]. It can lend a question to the top of the panel, so that no value has two inputs.
final class QuestionSection extends NativeDetails {
    private final String title;
    private final List<FormQuestion> questions;
    private final Div fields = Pieces.div("field-grid");

    /// Creates the section.
    ///
    /// @param introduction stands above the inputs
    QuestionSection(String title, List<FormQuestion> questions, Component... introduction) {
        this.title = title;
        this.questions = questions;
        setSummaryText(title);
        // The focus trap of a dialog does not know that a summary takes the focus.
        getSummary().getElement().setAttribute("tabindex", "0");
        questions.forEach(question -> fields.add(question.input()));
        var content = new Div(introduction);
        content.add(fields);
        setContent(content);
    }

    void showAnswered(long count) {
        setSummaryText(title + (count == 0 ? "" : " (" + count + " answered)"));
    }

    /// Returns whether the user can see a question here, and may be about to answer it.
    boolean shows(FormQuestion question) {
        return isOpen()
                && fields.indexOf(question.input()) >= 0
                && question.input().isVisible();
    }

    /// Shows the questions that apply and contain all words, wherever they stand.
    ///
    /// @param words in lower case
    void filter(List<String> words) {
        for (FormQuestion question : questions) {
            String text = (title + " " + question.words()).toLowerCase(Locale.ROOT);
            question.input()
                    .setVisible(
                            question.applies().getAsBoolean() && words.stream().allMatch(text::contains));
        }
        setVisible(fields.getChildren().anyMatch(Component::isVisible));
    }
}
