package io.faultline.ui.lab.commands;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import io.faultline.lab.command.CommandBlanks;
import io.faultline.ui.lab.pane.Bench;

/// The place of a command that the learner has inserted from **Commands so far**, and the button that opens that list.
public final class CommandsSoFar extends Div {
    private final transient Bench bench;
    private final NativeButton button = new NativeButton("Commands so far");

    public CommandsSoFar(Bench bench) {
        this.bench = bench;
        addClassName("inserted-command");
        setVisible(false);
        button.addClassNames("btn", "quiet");
        button.setVisible(false);
        button.addClickListener(_ -> bench.taughtCommands()
                .ifPresent(commands -> new CommandListDialog(commands.get(), this::insert).open()));
    }

    public NativeButton button() {
        return button;
    }

    /// Offers the list while the page has one, and commands can be run.
    public void refresh() {
        button.setVisible(bench.taughtCommands().isPresent() && !bench.isReadOnly());
        setVisible(isVisible() && button.isVisible());
    }

    private void insert(CommandBlanks command) {
        var remove = new NativeButton("Remove", _ -> {
            removeAll();
            setVisible(false);
            button.focus();
        });
        remove.addClassName("show-command");
        remove.getElement().setAttribute("type", "button");
        var form = new BlankCommand(command, true, bench, remove);
        removeAll();
        add(form);
        setVisible(true);
        form.focus();
    }
}
