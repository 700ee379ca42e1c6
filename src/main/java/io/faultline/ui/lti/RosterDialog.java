package io.faultline.ui.lti;

import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.course.administration.Undo;
import io.faultline.course.classes.ClassId;
import io.faultline.course.classes.Member;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformCourses;
import io.faultline.lti.RosterChanges;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;
import io.faultline.ui.course.Told;
import io.faultline.ui.course.UndoNotice;
import io.faultline.units.Plural;
import java.util.List;
import java.util.Optional;

/// Shows what the platform's roster would change, and applies it.
final class RosterDialog extends Dialog {

    private static final int MAX_NAMES = 30;

    private final Checkbox withdraw = new Checkbox(true);
    private final Checkbox reenroll = new Checkbox(false);
    private final Told error = new Told();

    RosterDialog(PlatformCourses courses, Undo undo, ClassId classId, RosterChanges changes) {
        setHeaderTitle("Synchronize roster");
        var content = new Div(new Paragraph(changes.addedNames().size() + " new, " + changes.unchanged()
                + " unchanged, " + changes.leaving().size() + " inactive or missing in the platform."));
        content.addClassName("platform-form");
        if (!changes.addedNames().isEmpty()) {
            content.add(new Paragraph("New: " + names(changes.addedNames())));
        }
        if (!changes.returning().isEmpty()) {
            reenroll.setLabel(
                    "Re-enroll " + Plural.of(changes.returning().size(), "removed learner", "removed learners"));
            content.add(reenroll, new Paragraph("Active in the platform: " + namesOf(changes.returning())));
        }
        if (!changes.leaving().isEmpty()) {
            withdraw.setLabel("Remove " + Count.learners(changes.leaving().size()));
            content.add(
                    withdraw, new Paragraph(namesOf(changes.leaving()) + ". Their work is kept. " + UndoNotice.HINT));
        }
        content.add(error);
        add(content);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var apply = new NativeButton("Apply", _ -> {
            try {
                Optional<Long> action = courses.applyRoster(classId, changes, withdraw.getValue(), reenroll.getValue());
                close();
                String done = "The roster has been synchronized.";
                action.ifPresentOrElse(
                        id -> UndoNotice.show(undo, id, done + " Undo restores the removed learners."),
                        () -> Said.done(done));
                Desk.again();
            } catch (LtiException refused) {
                error.refuse("Nothing was changed.", refused.getMessage());
            }
        });
        apply.addClassNames("btn", "primary");
        getFooter().add(cancel, apply);
    }

    /// Returns the first names of a list, and the number of the others.
    static String names(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
        return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
    }

    private static String namesOf(List<Member> members) {
        return names(members.stream().map(member -> member.person().name()).toList());
    }
}
