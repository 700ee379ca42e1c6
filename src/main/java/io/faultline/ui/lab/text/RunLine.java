package io.faultline.ui.lab.text;

import com.vaadin.flow.component.Svg;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import io.faultline.ui.lab.commands.CommandControl;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.ui.lab.pane.CommandCode;

/// A line of the text that a click gives to the console, or copies into the command line.
final class RunLine extends NativeButton implements CommandControl {
    /// Whoever has clicked finds the next line under Enter; whoever has pressed a key stays where they are.
    private static final String LET_GO = "this.addEventListener('click', click => click.detail > 0 && this.blur())";
    private static final String PLAY = "<path d=\"M3 1.4l7 4.6-7 4.6z\" fill=\"currentColor\"/>";
    private static final String COPY = "<path d=\"M4 4V1.5h6.5V8H8M1.5 4H8v6.5H1.5z\" fill=\"none\""
            + " stroke=\"currentColor\" stroke-width=\"1.4\"/>";

    private final Bench bench;
    private final Span key = new Span("Enter");
    private final Span held = new Span("Start this step first.");
    private final Span output = new Span("The output is on the Console tab.");
    private boolean run;
    private boolean waits;

    RunLine(String line, LineUse use, Bench bench) {
        this.bench = bench;
        boolean runs = use == LineUse.RUN;
        addClassName("run");
        key.addClassName("run-key");
        key.getElement().setAttribute("aria-hidden", "true");
        key.setVisible(false);
        held.addClassName("run-held");
        held.setVisible(false);
        output.addClassName("run-output");
        output.setVisible(false);
        Span verb = new Span(runs ? "Run " : "Copy ");
        verb.addClassName("sr");
        add(mark(runs ? PLAY : COPY), verb, new CommandCode(line), key, held, output);
        addAttachListener(attach -> getElement().executeJs(LET_GO));
        getElement().setAttribute("title", runs ? "Run this command" : "Copy this command to the console");
        addClickListener(click -> {
            if (waits || bench.isReadOnly()) {
                return;
            }
            if (runs) {
                bench.enter(line);
            } else {
                bench.copy(line);
            }
        });
    }

    private static Span mark(String drawing) {
        Span mark = new Span(new Svg(
                "<svg viewBox=\"0 0 12 12\" width=\"11\" height=\"11\" aria-hidden=\"true\">" + drawing + "</svg>"));
        mark.addClassName("run-play");
        mark.getElement().setAttribute("aria-hidden", "true");
        return mark;
    }

    @Override
    public void show(boolean given, boolean held) {
        run = given;
        waits = held && !given;
        setClassName("ran", run);
        setClassName("held", waits);
        this.held.setVisible(waits);
        if (waits || bench.isReadOnly()) {
            getElement().setAttribute("aria-disabled", "true");
        } else {
            getElement().removeAttribute("aria-disabled");
        }
    }

    @Override
    public void showOutputNote(boolean latest) {
        output.setVisible(latest);
        setClassName("latest", latest);
    }

    @Override
    public boolean isDue() {
        return !run && !waits && !bench.isReadOnly();
    }

    @Override
    public void next(boolean isNext) {
        setClassName("next", isNext);
        key.setVisible(isNext);
    }
}
