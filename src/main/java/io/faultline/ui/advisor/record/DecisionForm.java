package io.faultline.ui.advisor.record;

import com.vaadin.flow.component.HasValue;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.page.WebStorage;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.planning.report.DecisionNotes;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.field.DateField;
import io.faultline.ui.field.FormField;
import io.faultline.ui.field.LinesField;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What only people can say of a decision. The Advisor and the workshop share it.
public final class DecisionForm extends Div {

    private static final int ROWS = 3;
    private static final int LONGEST_NAME = 200;

    private final LinesField why;
    private final TextField by = new TextField("Decided by");
    private final LinesField dissent;
    private final DateField review = new DateField("Review date");

    /// @param told hears of each change
    public DecisionForm(DecisionNotes before, int longest, Consumer<DecisionNotes> told) {
        why = new LinesField(ROWS, longest);
        dissent = new LinesField(ROWS, longest);
        addClassNames("decision-form", "decision-notes");
        by.setMaxLength(LONGEST_NAME);
        by.setValueChangeMode(ValueChangeMode.LAZY);
        why.setValue(before.reason());
        by.setValue(before.decidedBy());
        dissent.setValue(before.objections());
        before.review().ifPresent(review::setValue);
        add(
                lines("why", "Rationale", "Why you chose this design.", why),
                lines("dissent", "Objections", "Who disagrees, and why.", dissent),
                by,
                review);
        why.addValueChangeListener(_ -> told.accept(notes(before.date())));
        by.addValueChangeListener(_ -> told.accept(notes(before.date())));
        dissent.addValueChangeListener(_ -> told.accept(notes(before.date())));
        review.addValueChangeListener(_ -> told.accept(notes(before.date())));
    }

    private static Div lines(String id, String title, String help, LinesField field) {
        field.setId(id);
        field.getElement().setAttribute("placeholder", help);
        var label = new NativeLabel(title);
        label.setFor(field);
        return Pieces.div("lines", label, field);
    }

    /// Keeps the entries in the browser tab, so that they survive a reload and a restart of the server.
    public void keepDraft(String key) {
        List<HasValue<?, String>> fields = List.of(why, dissent, by);
        for (HasValue<?, String> field : fields) {
            String item = "faultline.decision." + key + "." + fields.indexOf(field);
            field.addValueChangeListener(
                    change -> WebStorage.setItem(WebStorage.Storage.SESSION_STORAGE, item, change.getValue()));
            WebStorage.getItem(WebStorage.Storage.SESSION_STORAGE, item, kept -> {
                if (kept != null) {
                    field.setValue(kept);
                }
            });
        }
        String item = "faultline.decision." + key + ".review";
        review.addValueChangeListener(change -> WebStorage.setItem(
                WebStorage.Storage.SESSION_STORAGE,
                item,
                review.getOptionalValue().map(date -> "" + date.toEpochDay()).orElse("")));
        WebStorage.getItem(WebStorage.Storage.SESSION_STORAGE, item, kept -> {
            if (kept != null) {
                review.setValue(kept.matches("-?\\d{1,7}") ? LocalDate.ofEpochDay(Long.parseLong(kept)) : null);
            }
        });
    }

    /// Says in the empty Objections field that the record takes objections from the positions too.
    public void mentionPositions() {
        dissent.getElement()
                .setAttribute("placeholder", "Revealed objections are added automatically. Enter any others here.");
    }

    /// Clears the rationale and the objections if they are still those of some notes.
    public void clearUnchanged(DecisionNotes notes) {
        if (why.getValue().equals(notes.reason())) {
            why.setValue("");
        }
        if (dissent.getValue().equals(notes.objections())) {
            dissent.setValue("");
        }
    }

    public void focus() {
        why.getElement().executeJs("setTimeout(() => this.focus())");
    }

    /// Says why a record cannot be frozen with these entries, and moves the focus to the field.
    public Optional<String> problem() {
        if (why.getValue().isBlank()) {
            focus();
            return Optional.of("Enter the rationale. The other fields are optional.");
        }
        return FormField.faults(review);
    }

    public DecisionNotes notes(Optional<LocalDate> date) {
        return new DecisionNotes(
                "",
                date,
                by.getValue(),
                why.getValue(),
                dissent.getValue(),
                review.getOptionalValue(),
                List.of(),
                List.of());
    }
}
