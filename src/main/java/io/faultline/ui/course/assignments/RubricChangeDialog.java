package io.faultline.ui.course.assignments;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.assignments.RubricPreview;
import io.faultline.ui.course.Count;
import java.util.function.Consumer;
import java.util.function.Function;

/// Shows what a rubric edit means for existing scores before it is saved.
final class RubricChangeDialog extends Dialog {

    private final Div effects = new Div();
    private RubricPreview.Ready change;

    /// @param previews returns the preview with or without keeping reworded items selected
    RubricChangeDialog(
            RubricPreview.Ready first,
            Function<Boolean, RubricPreview> previews,
            boolean released,
            Consumer<RubricPreview.Ready> save) {
        change = first;
        addClassNames("question", "rubric-change");
        setHeaderTitle("Change the rubric after grading has begun?");
        effects.getElement().setAttribute("role", "status");
        add(effects);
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
            add(keep, pairs);
        }
        if (released) {
            add(new Paragraph("The grades have been released, so learners see the new rubric at once."));
        }
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var confirm = new NativeButton("Change rubric", _ -> {
            close();
            save.accept(change);
        });
        confirm.addClassNames("btn", "primary");
        getFooter().add(cancel, confirm);
        addOpenedChangeListener(event -> {
            if (event.isOpened()) {
                cancel.focus();
            }
        });
        showEffects();
    }

    private void showEffects() {
        effects.removeAll();
        effects.add(new Paragraph(Count.of(change.scored(), "answer has", "answers have")
                + " a score. No points change. "
                + (change.flagged() == 0
                        ? "No score will be flagged for review."
                        : Count.of(change.flagged(), "score selects", "scores select")
                                + " a changed or removed item and will be flagged for review.")));
        if (!change.retiredItems().isEmpty()) {
            effects.add(new Paragraph("Changed or removed:"), RubricPane.list(change.retiredItems()));
        }
        if (!change.addedItems().isEmpty()) {
            effects.add(new Paragraph("New in this version:"), RubricPane.list(change.addedItems()));
        }
    }
}
