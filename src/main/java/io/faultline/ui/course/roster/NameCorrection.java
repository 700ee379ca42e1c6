package io.faultline.ui.course.roster;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import io.faultline.account.person.Person;
import io.faultline.course.administration.Courses;
import io.faultline.course.classes.CourseClass;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Said;

/// Puts a wrong name on the roster right.
final class NameCorrection extends Dialog {

    NameCorrection(Courses courses, CourseClass one, Person learner) {
        addClassName("question");
        setHeaderTitle("Rename learner");
        var name = new TextField("Name");
        name.setValue(learner.name());
        name.setWidthFull();
        name.setManualValidation(true);
        name.addValueChangeListener(_ -> name.setInvalid(false));
        add(new Paragraph("The learner will sign in with the new name. The recovery phrase does not change."), name);
        var leave = new NativeButton("Cancel", _ -> close());
        leave.addClassName("btn");
        var keep = new NativeButton(
                "Rename",
                _ -> courses.rename(one.id(), learner.id(), name.getValue())
                        .ifPresentOrElse(
                                why -> {
                                    name.setErrorMessage(why);
                                    name.setInvalid(true);
                                    name.focus();
                                },
                                () -> {
                                    close();
                                    Said.done("The learner was renamed.");
                                    Desk.again();
                                }));
        keep.addClassNames("btn", "primary");
        keep.addClickShortcut(Key.ENTER);
        getFooter().add(leave, keep);
        addOpenedChangeListener(change -> {
            if (change.isOpened()) {
                name.focus();
            }
        });
    }
}
