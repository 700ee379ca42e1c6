package io.faultline.ui.lab.commands;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Input;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.lab.command.Blank;
import io.faultline.lab.command.CommandBlanks;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A command with fields for its blanks. They stay editable, so that a wrong value can be corrected.
@Tag("form")
public final class BlankCommand extends HtmlContainer implements CommandControl {
    private static final int MAX_LENGTH = 260;

    private final CommandBlanks command;
    private final Bench bench;
    private final List<Input> fields = new ArrayList<>();
    private final NativeButton button = new NativeButton();
    private final Span note = new Span();
    private boolean run;
    private boolean held;

    /// Creates the form.
    ///
    /// @param runs false to copy the command to the console instead
    /// @param other a second button
    public BlankCommand(CommandBlanks command, boolean runs, Bench bench, Component other) {
        this.command = command;
        this.bench = bench;
        addClassName("blank-command");
        Div code = new Div(new CommandCode(command.texts().getFirst()));
        code.addClassName("blank-code");
        for (Blank blank : command.blanks()) {
            fields.add(field(blank));
            code.add(fields.getLast(), new CommandCode(command.texts().get(fields.size())));
        }
        button.setText(runs ? "Run" : "Copy to console");
        button.addClassNames("btn", "blank-run");
        button.addClickListener(_ -> submit(runs));
        note.addClassName("blank-note");
        Div actions = new Div(button, other, note);
        actions.addClassName("blank-actions");
        add(code, actions);
        // Enter in a field clicks the first button.
        addAttachListener(_ -> getElement().executeJs("this.onsubmit = () => false"));
    }

    private static Input field(Blank blank) {
        var field = new Input();
        field.setPlaceholder(blank.prompt());
        field.setAriaLabel(blank.prompt());
        field.getElement()
                .setAttribute("required", true)
                .setAttribute("size", Integer.toString(blank.prompt().length() + 1))
                .setAttribute("maxlength", Integer.toString(MAX_LENGTH))
                .setAttribute("autocomplete", "off")
                .setAttribute("autocapitalize", "off")
                .setAttribute("spellcheck", "false");
        return field;
    }

    private void submit(boolean runs) {
        Optional<Input> empty =
                fields.stream().filter(field -> field.getValue().isBlank()).findFirst();
        if (empty.isPresent()) {
            empty.get().focus();
        } else if (!held && !bench.isReadOnly()) {
            String line = command.fill(fields.stream().map(Input::getValue).toList());
            if (runs) {
                bench.enter(line);
            } else {
                bench.copy(line);
            }
        }
    }

    public CommandBlanks command() {
        return command;
    }

    void focus() {
        // A closing dialog first returns the focus to the button that opened it.
        getElement()
                .executeJs(
                        "setTimeout(() => { this.elements[0].focus(); this.scrollIntoView({ block: 'center' }); }, 200)");
    }

    @Override
    public void show(boolean given, boolean waits) {
        run = given;
        held = waits && !given;
        button.getElement().setAttribute("aria-disabled", Boolean.toString(held));
    }

    @Override
    public void showOutputNote(boolean latest) {
        setClassName("latest", latest);
        setClassName("held", held);
        note.setText(held ? "Start this step first." : latest ? "The output is on the Console tab." : "");
    }

    @Override
    public boolean isDue() {
        return !run && !held;
    }

    @Override
    public void next(boolean isNext) {
        button.setClassName("primary", isNext);
        button.setClassName("next", isNext);
    }
}
