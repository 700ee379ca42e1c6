package io.faultline.ui.course.grades;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.H5;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.results.AttemptActions;
import io.faultline.units.Plural;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The commands of an attempt on its score sheet. A long history shows its start, and the rest on request.
@NullMarked
final class CommandHistory extends Section {
    private static final int SHOWN = 12;
    private static final int LONGEST_SHOWN = 300;

    CommandHistory(AttemptActions.History history, ReadLab lab) {
        addClassName("command-history");
        List<AttemptActions.TypedCommand> commands = history.commands();
        add(new H5(commands.isEmpty() ? "Commands" : "Commands (" + history.total() + ")"));
        if (commands.isEmpty()) {
            add(new Paragraph("The learner has not run any commands."));
            setVisible(lab.hasClock());
            return;
        }
        int shown = commands.size() > SHOWN + 3 ? SHOWN : commands.size();
        add(list(commands.subList(0, shown), lab));
        if (shown < commands.size()) {
            var rest = commands.subList(shown, commands.size());
            int count =
                    rest.stream().mapToInt(AttemptActions.TypedCommand::times).sum();
            var more = new NativeButton("Show " + Plural.of(count, "more command"));
            more.addClassNames("btn", "small");
            more.addClickListener(_ -> {
                OrderedList list = list(rest, lab);
                list.getElement().setAttribute("tabindex", "-1");
                replace(more, list);
                list.getElement().callJsFunction("focus");
            });
            add(more);
        }
        if (history.total() > AttemptActions.MAX_COMMANDS) {
            add(new Paragraph(
                    "The first " + AttemptActions.MAX_COMMANDS + " are listed. Open the attempt to see the latest."));
        }
    }

    private static OrderedList list(List<AttemptActions.TypedCommand> commands, ReadLab lab) {
        var list = new OrderedList();
        for (AttemptActions.TypedCommand command : commands) {
            var time = new Span(lab.clock(command.at()));
            time.addClassNames("num", "dim");
            list.add(new ListItem(
                    time, text(command.text()), new Span(command.times() > 1 ? command.times() + " times" : "")));
        }
        return list;
    }

    private static Component text(String typed) {
        long lines = typed.lines().count();
        return lines <= 3 && typed.length() <= LONGEST_SHOWN
                ? new Code(typed)
                : new NativeDetails(
                        lines == 1 ? "Command of " + typed.length() + " characters" : "Script of " + lines + " lines",
                        new Code(typed));
    }
}
