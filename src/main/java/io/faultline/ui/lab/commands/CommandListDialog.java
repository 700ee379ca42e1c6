package io.faultline.ui.lab.commands;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Input;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.data.value.ValueChangeMode;
import io.faultline.lab.command.CommandBlanks;
import io.faultline.lab.course.CourseUnit;
import io.faultline.lab.reader.TaughtCommand;
import io.faultline.ui.lab.pane.CommandCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Lists the commands of the course by unit and purpose, the latest unit first.
final class CommandListDialog extends Dialog {
    private static final Pattern SPACE = Pattern.compile("\\s+");

    private final transient List<TaughtCommand> commands;
    private final transient Consumer<CommandBlanks> insert;
    private final Div list = new Div();

    CommandListDialog(List<TaughtCommand> commands, Consumer<CommandBlanks> insert) {
        this.commands = commands;
        this.insert = insert;
        setHeaderTitle("Commands so far");
        setWidth("760px");
        setHeight("640px");
        var filter = new Input(ValueChangeMode.LAZY);
        filter.setPlaceholder("Search by purpose or cmdlet");
        filter.setAriaLabel("Search by purpose or cmdlet");
        filter.addClassName("command-search");
        filter.addValueChangeListener(change -> show(change.getValue()));
        list.addClassName("command-list");
        add(filter, list);
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(close);
        show("");
        filter.focus();
    }

    private void show(String search) {
        list.removeAll();
        List<TaughtCommand> found =
                commands.stream().filter(command -> matches(command, search)).toList();
        for (CourseUnit unit :
                found.reversed().stream().map(TaughtCommand::unit).distinct().toList()) {
            list.add(new H3(unit.title()));
            found.stream()
                    .filter(command -> command.unit().equals(unit))
                    .collect(Collectors.groupingBy(TaughtCommand::purpose, LinkedHashMap::new, Collectors.toList()))
                    .forEach((purpose, forms) -> {
                        list.add(new Paragraph(purpose));
                        forms.forEach(command -> list.add(button(command.form())));
                    });
        }
        if (found.isEmpty()) {
            list.add(new Paragraph("No command matches. In the console, Get-Command lists all cmdlets."));
        }
    }

    private static boolean matches(TaughtCommand command, String search) {
        String text = (command.unit().title() + " " + command.purpose() + " "
                        + command.form().syntax())
                .toLowerCase(Locale.ROOT);
        return SPACE.splitAsStream(search.toLowerCase(Locale.ROOT)).allMatch(text::contains);
    }

    private Component button(CommandBlanks form) {
        var button = new NativeButton();
        button.addClassName("run");
        button.add(new CommandCode(form.syntax()));
        button.addClickListener(_ -> {
            close();
            insert.accept(form);
        });
        return button;
    }
}
