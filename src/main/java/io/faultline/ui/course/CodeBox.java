package io.faultline.ui.course;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.administration.ClassLifecycle;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.ClassAccess;
import io.faultline.course.classes.ClassPermission;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.classes.Member;

/// The join code of a class, large enough for the room, and what can be done to it.
final class CodeBox extends Div {

    private final Courses courses;
    private final CourseClass one;

    CodeBox(Courses courses, ClassLifecycle lifecycle, ClassAccess access) {
        this.courses = courses;
        this.one = access.courseClass();
        boolean manages = access.allows(ClassPermission.MANAGE);
        addClassName("code-box");
        if (!one.isOpen()) {
            add(new Paragraph("Enrolled learners can still sign in and view their work."));
            var reopen = new NativeButton("Reopen class", _ -> {
                lifecycle.reopen(one.id());
                Desk.again();
            });
            reopen.addClassName("btn");
            reopen.setVisible(manages);
            add(reopen);
            return;
        }
        var says = new Span(one.rosterOnly() ? "Class code (roster only)" : "Class code");
        says.addClassNames("dim", "xs");
        var code = new Span(one.code().printed());
        code.addClassName("join-code");
        add(says, code, acts(manages));
    }

    private Div acts(boolean manages) {
        var project = new NativeButton("Show full screen", _ -> new Poster(one).open());
        project.addClassName("btn");
        var renew = new NativeButton("Reset code…", _ -> renewCode());
        renew.addClassName("btn");
        var close = new NativeButton("Close class…", _ -> close());
        close.addClassName("btn");
        var acts = manages ? new Div(project, renew, close) : new Div(project);
        acts.addClassName("act");
        return acts;
    }

    private void renewCode() {
        new Question(
                        "Reset the class code of “" + one.name() + "”?",
                        "The code " + one.code().printed()
                                + " will stop working. Returning learners must sign in with the new code and their recovery phrase.",
                        "Cancel",
                        "Reset code",
                        () -> {
                            courses.renewCode(one.id());
                            Desk.again();
                        })
                .open();
    }

    private void close() {
        new Question(
                        "Close “" + one.name() + "”?",
                        "Nobody can join, and its "
                                + Count.learners(courses.roster(one.id()).stream()
                                        .filter(Member::isIn)
                                        .count())
                                + " cannot start new attempts at assignments. They can finish open attempts and view their work. Work that they have not submitted counts as 0 in the totals until you reopen the class.",
                        "Cancel",
                        "Close class",
                        () -> {
                            courses.close(one.id());
                            Desk.again();
                        })
                .open();
    }
}
