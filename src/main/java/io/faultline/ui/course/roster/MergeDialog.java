package io.faultline.ui.course.roster;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.select.Select;
import io.faultline.course.RosterMerges;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.membership.MergePreview;
import io.faultline.course.membership.MergeRequest;
import io.faultline.course.membership.RosterChange;
import io.faultline.course.membership.RosterMember;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.UndoNotice;
import java.util.List;
import java.util.Optional;

/// Selects the row to merge a learner into, and previews the result.
final class MergeDialog extends Dialog {

    private final RosterMerges merges;
    private final CourseClass in;
    private final RosterMember merged;
    private final Select<RosterMember> kept = new Select<>();
    private final Checkbox countExtra = new Checkbox("Count attempts beyond the limit");
    private final Div result = new Div();
    private final Told told = new Told();
    private final NativeButton confirm = new NativeButton("Merge learners");
    private Optional<MergePreview> preview = Optional.empty();

    MergeDialog(RosterMerges merges, Undo undo, CourseClass in, RosterMember merged, List<RosterMember> candidates) {
        this.merges = merges;
        this.in = in;
        this.merged = merged;
        addClassNames("roster-dialog", "merge-dialog");
        setHeaderTitle("Merge " + merged.person().name() + " into another learner");
        kept.setLabel("Learner to keep");
        kept.setHelperText("This learner keeps their name and sign-in, and gets all the work.");
        kept.setItems(candidates);
        kept.setItemLabelGenerator(MergeDialog::label);
        kept.setWidthFull();
        kept.addValueChangeListener(_ -> refresh());
        countExtra.addValueChangeListener(_ -> refresh());
        add(kept, told, result, countExtra, new Paragraph(UndoNotice.HINT));
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        confirm.addClassNames("btn", "hot");
        confirm.addClickListener(_ -> preview.ifPresent(shown -> merge(shown, undo)));
        getFooter().add(cancel, confirm);
        refresh();
    }

    private static String label(RosterMember row) {
        String ids = PreviewWords.ids(row.member().identity());
        return row.person().name() + (ids.isEmpty() ? "" : " · " + ids);
    }

    private void refresh() {
        told.hush();
        preview = kept.getOptionalValue()
                .flatMap(row -> merges.preview(new MergeRequest(
                        in.id(), row.person().id(), merged.person().id(), countExtra.getValue())));
        result.removeAll();
        preview.ifPresent(shown -> result.add(new MergePreviewPane(shown)));
        countExtra.setVisible(preview.filter(shown -> shown.extraAttempts() > 0).isPresent());
        confirm.setEnabled(preview.isPresent());
        if (preview.isEmpty() && !kept.isEmpty()) {
            told.refuse("These learners cannot be merged.", "One of them has been removed or merged. Reload the page.");
        }
    }

    private void merge(MergePreview shown, Undo undo) {
        switch (merges.merge(shown)) {
            case RosterChange.Done(long undoId) -> {
                close();
                Desk.again();
                UndoNotice.show(undo, undoId, "The learners were merged.");
            }
            case RosterChange.Refused(var reason) -> {
                refresh();
                if (preview.isPresent()) {
                    told.note(reason, "Review the updated preview.");
                }
            }
        }
    }
}
