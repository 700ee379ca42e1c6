package io.faultline.ui.course.roster;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeTable;
import com.vaadin.flow.component.html.NativeTableCell;
import com.vaadin.flow.component.html.NativeTableHeaderCell;
import com.vaadin.flow.component.html.NativeTableRow;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.classes.Identity;
import io.faultline.course.membership.LearnerStatus;
import io.faultline.course.membership.MergePreview;
import io.faultline.ui.course.Count;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Shows what a merge moves, which conflicts it resolves, and the grades before and after.
final class MergePreviewPane extends Div {

    MergePreviewPane(MergePreview preview) {
        addClassName("merge-preview");
        var effects = new UnorderedList();
        effects(preview).forEach(effect -> effects.add(new ListItem(effect)));
        add(effects);
        if (!preview.assignments().isEmpty()) {
            add(grades(preview));
        }
    }

    private static List<String> effects(MergePreview preview) {
        String kept = preview.kept().person().name();
        String merged = preview.merged().person().name();
        var effects = new ArrayList<String>();
        effects.add(WorkSummary.of(preview.work()) + " move to " + kept + ".");
        preview.records().forEach(records -> effects.add(describe(records, kept)));
        if (!preview.identity().words().isEmpty()) {
            effects.add(kept + " will have: " + preview.identity().words() + ".");
        }
        Identity other = preview.merged().member().identity();
        String lost = other.reverted(preview.identity(), Identity.NONE).words();
        if (!lost.isEmpty()) {
            effects.add("Not kept, because they differ: " + lost + ".");
        }
        effects.add(merged + " is signed out, and that account can no longer sign in.");
        if (preview.kept().status() == LearnerStatus.NOT_SIGNED_IN) {
            effects.add(kept + " has not signed in yet and needs their sign-in code.");
        }
        if (preview.assignments().stream().anyMatch(MergePreviewPane::bothHaveAttempts)) {
            effects.add("Attempts at the same assignment are renumbered in the order they were started. "
                    + "This can change their credit.");
        }
        if (preview.extraAttempts() > 0) {
            effects.add(Plural.of(preview.extraAttempts(), "attempt is", "attempts are") + " beyond the limit and will "
                    + (preview.request().countExtraAttempts()
                            ? "count like any other."
                            : "be overridden with 0 points."));
        }
        return effects;
    }

    private static boolean bothHaveAttempts(MergePreview.AssignmentEffect effect) {
        return effect.kept().attempts() > 0 && effect.merged().attempts() > 0;
    }

    private static String describe(MergePreview.Records records, String kept) {
        String moved = records.label() + ": " + records.moved() + " moved";
        if (records.dropped() == 0) {
            return moved + ".";
        }
        String where = records.droppedAt().isEmpty() ? "" : " for " + String.join(", ", records.droppedAt());
        return moved + ", " + records.dropped() + " dropped because " + kept + " already has one" + where + ".";
    }

    private static NativeTable grades(MergePreview preview) {
        var header = new NativeTableRow();
        Stream.of(
                        "Assignment",
                        preview.kept().person().name(),
                        preview.merged().person().name(),
                        "After the merge")
                .forEach(text -> header.add(new NativeTableHeaderCell(text)));
        var table = new NativeTable();
        table.getElement().setAttribute("aria-label", "Grades before and after the merge");
        table.getHead().add(header);
        for (MergePreview.AssignmentEffect effect : preview.assignments()) {
            var row = table.getBody().addRow();
            row.add(new NativeTableCell(effect.title()));
            Stream.of(effect.kept(), effect.merged(), effect.after())
                    .forEach(result -> row.add(cell(result, effect.possible())));
        }
        return table;
    }

    private static NativeTableCell cell(MergePreview.Result result, int possible) {
        var attempts = new Div(Plural.of(result.attempts(), "attempt", "attempts"));
        attempts.addClassNames("dim", "xs");
        String points = result.points()
                .map(value -> Count.points(value) + " of " + possible)
                .orElse("No grade");
        return new NativeTableCell(new Div(points), attempts);
    }
}
