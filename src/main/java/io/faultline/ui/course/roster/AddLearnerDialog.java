package io.faultline.ui.course.roster;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.enrollment.Rosters;
import io.faultline.course.roster.RosterResult;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.ui.course.Told;
import java.util.List;
import java.util.function.Consumer;

/// Adds one learner to the roster.
final class AddLearnerDialog extends Dialog {

    private final TextField name = field("Name");
    private final TextField studentId = field("ID number (optional)");
    private final TextField email = field("Email address (optional)");
    private final Told told = new Told();

    AddLearnerDialog(Rosters rosters, CourseClass into, Consumer<List<NewLearner>> onAdded) {
        addClassNames("question", "roster-dialog");
        setHeaderTitle("Add learner");
        name.setAutofocus(true);
        add(new Paragraph("The learner gets a one-time sign-in code."), name, studentId, email, told);
        var cancel = new NativeButton("Cancel", _ -> close());
        cancel.addClassName("btn");
        var confirm = new NativeButton("Add learner", _ -> submit(rosters, into, onAdded));
        confirm.addClassNames("btn", "primary");
        confirm.addClickShortcut(Key.ENTER).listenOn(name, studentId, email);
        getFooter().add(cancel, confirm);
    }

    private void submit(Rosters rosters, CourseClass into, Consumer<List<NewLearner>> onAdded) {
        switch (rosters.add(into.id(), name.getValue(), studentId.getValue(), email.getValue())) {
            case RosterResult.Applied applied -> {
                close();
                onAdded.accept(applied.enrolled());
            }
            case RosterResult.BadChoice(int _, var why) -> refuse(why);
            case RosterResult.ClassFull(int most) -> refuse("A class can have at most " + most + " learners.");
            case RosterResult.ClassClosed(var closed) -> refuse("“" + closed + "” is closed to new learners.");
            case RosterResult.Stale _ -> refuse("The roster has changed. Try again.");
        }
    }

    private void refuse(String why) {
        told.refuse("The learner was not added.", why);
    }

    private static TextField field(String label) {
        var field = new TextField(label);
        field.setValueChangeMode(ValueChangeMode.EAGER);
        field.setWidthFull();
        return field;
    }
}
