package io.faultline.ui.shell.start;

import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.data.value.ValueChangeMode;
import com.vaadin.flow.router.QueryParameters;
import io.faultline.lab.Lab;
import io.faultline.ui.shell.signin.JoinView;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The words on the first page and the one thing to do next: for a stranger to join, for others to begin.
final class Welcome extends Div {

    private static final String INTRODUCTION = "Try it in one minute";

    private Welcome() {
        addClassName("words");
        var first = new Span("Learn Hyper-V ");
        var second = new Span("high availability");
        add(
                new H1(first, second),
                new Paragraph("Faultline simulates a Hyper-V environment that you manage in your browser. Practice "
                        + "Failover Clustering, live migration, Cluster Shared Volumes, Storage Spaces Direct "
                        + "and Hyper-V Replica, and inject faults to see how they respond."));
    }

    /// @param startAsGuest opens a path as a new guest; empty if guest access is off
    static Welcome stranger(Optional<Consumer<String>> startAsGuest) {
        var words = new Welcome();
        startAsGuest.ifPresent(start -> {
            var introduction = new NativeButton(INTRODUCTION, _ -> start.accept("/?intro"));
            introduction.addClassNames("btn", "primary", "big");
            var sandbox = new NativeButton("Open the sandbox", _ -> start.accept("/?free"));
            sandbox.addClassNames("btn", "big");
            var act = new Div(introduction, sandbox);
            act.addClassNames("act", "as-guest");
            words.add(act);
        });
        words.add(words.join(startAsGuest.isEmpty()));
        var back = new Anchor("/" + JoinView.ROUTE + "?way=back", "I have a recovery phrase");
        var note = new Paragraph(
                new Span(
                        startAsGuest.isPresent()
                                ? "You can start any lab as a guest, without a class code. "
                                : "All you need is a class code from your instructor and your name. "),
                back);
        note.addClassName("small-print");
        words.add(note);
        return words;
    }

    /// Returns the ways to begin for somebody who is signed in and has no attempts.
    static Welcome newcomer(Optional<Lab> first, Runnable openSandbox) {
        var words = new Welcome();
        Div act = sandboxButtons(openSandbox);
        first.ifPresent(lab -> act.addComponentAsFirst(way("Start: ", "/?lab=" + lab.id(), LabCard.title(lab))));
        act.getChildren().forEach(button -> button.addClassName("big"));
        act.getComponentAt(0).addClassName("primary");
        words.add(act);
        return words;
    }

    static Div sandboxButtons(Runnable openSandbox) {
        var sandbox = new NativeButton("Open the sandbox", _ -> openSandbox.run());
        sandbox.addClassName("btn");
        var introduction = new Anchor("/?intro", INTRODUCTION);
        introduction.addClassName("btn");
        var act = new Div(sandbox, introduction);
        act.addClassName("act");
        return act;
    }

    private static Anchor way(String verb, String path, String to) {
        var link = new Anchor(path);
        link.addClassNames("btn", "big");
        var title = new Span(to);
        title.addClassName("cut-short");
        link.add(new Span(verb), title);
        return link;
    }

    private Div join(boolean primary) {
        var code = new TextField("Join a class");
        code.addClassName("code");
        code.setPlaceholder("___-___");
        code.setMaxLength(20);
        code.setValueChangeMode(ValueChangeMode.EAGER);
        code.getElement().setAttribute("autocapitalize", "characters").setAttribute("autocomplete", "off");
        var go = new NativeButton(
                "Join",
                _ -> UI.getCurrent()
                        .navigate(
                                JoinView.class,
                                QueryParameters.simple(
                                        Map.of("code", code.getValue().strip()))));
        go.addClassNames("btn", "big");
        go.setClassName("primary", primary);
        go.addClickShortcut(Key.ENTER).listenOn(code);
        var row = new Div(code, go);
        row.addClassName("join");
        return row;
    }
}
