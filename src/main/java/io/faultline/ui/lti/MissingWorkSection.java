package io.faultline.ui.lti;

import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import io.faultline.course.classes.ClassId;
import io.faultline.lti.LtiException;
import io.faultline.lti.PlatformCourses;
import io.faultline.ui.course.Deed;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Said;

/// Shows whether missing work is sent to the platform as 0 points, and offers to change that.
final class MissingWorkSection extends Section {

    private final PlatformCourses courses;
    private final ClassId classId;

    MissingWorkSection(PlatformCourses courses, ClassId classId, boolean sendsZeros, boolean mayChange) {
        this.courses = courses;
        this.classId = classId;
        String text = sendsZeros
                ? "Missing work is sent as 0 points once grades are released and the learner’s due date has passed."
                        + " An extension clears the zero, and a submission replaces it."
                : "Missing work counts as 0 points in Faultline but is not sent. If the platform ignores empty"
                        + " grades, it shows a higher total.";
        add(new H3("Missing work"), new Paragraph(text));
        if (mayChange) {
            add(
                    sendsZeros
                            ? new Deed("Stop sending zeros…", this::confirmStop)
                            : new Deed("Send zeros…", this::confirmStart));
        }
    }

    private void confirmStart() {
        String text = "This applies to all released assignments. A zero replaces any grade that was entered in the"
                + " platform for that work.";
        new Question("Send zeros for missing work?", text, "Cancel", "Send zeros", () -> save(true)).open();
    }

    private void confirmStop() {
        String text = "The zeros that were sent are cleared in the platform, even if they have been changed there.";
        new Question("Stop sending zeros?", text, "Cancel", "Clear zeros", () -> save(false)).open();
    }

    private void save(boolean send) {
        try {
            courses.setSendsZeros(classId, send);
        } catch (LtiException refused) {
            Said.done(refused.getMessage());
        }
        Desk.again();
    }
}
