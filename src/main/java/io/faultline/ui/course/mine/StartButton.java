package io.faultline.ui.course.mine;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.course.assignments.MyAssignment;
import io.faultline.course.assignments.StartResult;
import io.faultline.lab.Mode;
import io.faultline.ui.course.Desk;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.Told;
import io.faultline.ui.shell.LocalTimes;
import io.faultline.units.Plural;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Starts or continues an assignment, or a part of a final exam.
@NullMarked
final class StartButton extends NativeButton {

    private final transient MyAssignment given;
    private final transient MineServices services;
    private final transient LocalTimes times;
    private final String left;
    private final Told told;

    /// Creates the button for an assignment that can be worked on.
    ///
    /// @param told shows why the start was refused
    StartButton(MyAssignment given, MineState state, MineServices services, LocalTimes times, Told told) {
        this.given = given;
        this.services = services;
        this.times = times;
        this.told = told;
        left = state.left();
        setText(state.act().orElseThrow());
        setAriaLabel(getText() + ": " + given.title());
        addClassName("btn");
        addClickListener(_ -> begin());
    }

    /// An exam asks first.
    private void begin() {
        if (given.mode() != Mode.EXAM || given.open().isPresent()) {
            start();
            return;
        }
        var lab = services.labs().offered().stream()
                .filter(one -> one.id().equals(given.lab()))
                .findFirst();
        // The page may have been open for a long time, and the limit is a promise.
        List<MyAssignment> all = services.assignments().mine();
        var current = all.stream()
                .flatMap(one -> one.withLabs().stream())
                .filter(one -> one.id().equals(given.id()))
                .findFirst()
                .orElse(given);
        var facts = new UnorderedList();
        boolean part = all.stream().anyMatch(one -> one.parts().contains(current));
        ExamBriefing.of(current, part, lab, services.clock().instant()).forEach(fact -> facts.add(new ListItem(fact)));
        facts.add(new ListItem("You have " + left + "."));
        new Question("Start the exam “" + given.title() + "”?", facts, "Cancel", "Start exam", this::start).open();
    }

    private void start() {
        switch (services.assignments().start(given.id())) {
            case StartResult.At at -> Desk.go("/bench/" + at.attempt());
            case StartResult.NotYet(var opens) ->
                told.refuse(
                        "This assignment is not open yet.",
                        "It opens " + times.words(opens, services.clock().instant()) + ".");
            case StartResult.Closed(var since) ->
                told.refuse(
                        "This assignment is closed.",
                        "It closed " + times.words(since, services.clock().instant()) + ".");
            case StartResult.Unavailable(var why) -> told.refuse("This assignment is not available.", why);
            case StartResult.NoneLeft(int most) ->
                told.refuse(
                        "You have no attempts left.", "The limit is " + Plural.of(most, "attempt", "attempts") + ".");
            case StartResult.OurFault(var why) ->
                told.note(
                        "The lab cannot be opened because of an internal error. This does not affect your grade.", why);
        }
    }
}
