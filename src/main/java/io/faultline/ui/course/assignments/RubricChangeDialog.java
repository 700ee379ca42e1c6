package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.assignments.RubricPreview;
import io.faultline.ui.course.Question;
import io.faultline.units.Plural;
import java.util.function.Consumer;
import java.util.function.Function;

/// Shows what a rubric edit means for existing scores before it is saved.
final class RubricChangeDialog {

    private final Div effects = new Div();
    private final Question dialog;
    private RubricPreview.Ready change;

    /// @param previews returns the preview with or without keeping reworded items selected
    RubricChangeDialog(
            RubricPreview.Ready first,
            Function<Boolean, RubricPreview> previews,
            boolean released,
            Consumer<RubricPreview.Ready> save) {
        change = first;
        String title = "Change the rubric after grading has begun?";
        dialog = new Question(title, effects, "Cancel", "Change rubric", () -> save.accept(change)).primary();
        dialog.addClassNames("question", "rubric-change");
        effects.getElement().setAttribute("role", "status");
        if (!first.rewordings().isEmpty()) {
            var keep = new Checkbox("These items mean the same as before; keep them selected");
            keep.addValueChangeListener(_ -> {
                if (previews.apply(keep.getValue()) instanceof RubricPreview.Ready ready) {
                    change = ready;
                    showEffects();
                }
            });
            var pairs = new UnorderedList();
            first.rewordings()
                    .forEach(pair ->
                            pairs.add(new ListItem("“" + pair.item().text() + "” is now “" + pair.text() + "”")));
            dialog.add(keep, pairs);
        }
        if (released) {
            dialog.add(new Paragraph("The grades have been released, so learners see the new rubric at once."));
        }
        showEffects();
    }

    void open() {
        dialog.open();
    }

    private void showEffects() {
        effects.removeAll();
        effects.add(new Paragraph(Plural.of(change.scored(), "answer has", "answers have")
                + " a score. No points change. "
                + (change.flagged() == 0
                        ? "No score will be flagged for review."
                        : Plural.of(change.flagged(), "score selects", "scores select")
                                + " a changed or removed item and will be flagged for review.")));
        if (!change.retiredItems().isEmpty()) {
            effects.add(new Paragraph("Changed or removed:"), RubricPane.list(change.retiredItems()));
        }
        if (!change.addedItems().isEmpty()) {
            effects.add(new Paragraph("New in this version:"), RubricPane.list(change.addedItems()));
        }
    }
}
