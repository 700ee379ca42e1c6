package io.faultline.ui.course.roster;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AttachmentType;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.server.streams.DownloadHandler;
import com.vaadin.flow.server.streams.DownloadResponse;
import io.faultline.course.classes.CourseClass;
import io.faultline.course.export.SpreadsheetCsv;
import io.faultline.course.roster.RosterResult.NewLearner;
import io.faultline.ui.course.Question;
import io.faultline.ui.course.WayIn;
import io.faultline.ui.shell.CopyButton;
import io.faultline.ui.shell.signin.JoinView;
import io.faultline.units.Plural;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.util.List;
import java.util.Locale;

/// Shows new sign-in codes this once: to print and cut, to copy, or as a file for a mail merge.
final class SignInCodeSheet extends Div {

    private final CourseClass into;
    private final List<NewLearner> codes;
    private final Runnable onDone;

    SignInCodeSheet(CourseClass into, List<NewLearner> codes, Runnable onDone) {
        this.into = into;
        this.codes = codes;
        this.onDone = onDone;
        addClassName("key-sheet");
        show("", true);
        // Only the browser knows under which name this server is reached.
        UI.getCurrent().getPage().fetchCurrentURL(url -> {
            WayIn way = WayIn.of(URI.create(url.toString()));
            show(way.base().toString(), way.isShared());
        });
    }

    private void show(String server, boolean reachable) {
        var title = new H3(Plural.of(codes.size(), "new sign-in code", "new sign-in codes"));
        title.getElement().setAttribute("tabindex", "-1").executeJs("this.focus()");
        var help = new Paragraph("Codes are shown only once. Give each learner their own code or link. It works once, "
                + "and gives the learner a recovery phrase that only they know.");
        help.addClassNames("dim", "no-print");
        if (!reachable) {
            help.add(" This address works only on this computer. Start the server with --host 0.0.0.0 to allow "
                    + "connections from other computers.");
        }
        var cards = new UnorderedList();
        cards.addClassName("key-cards");
        codes.forEach(code -> cards.add(card(code, server)));
        removeAll();
        add(title, help, actions(server), cards);
    }

    private Div actions(String server) {
        var print = new NativeButton("Print");
        print.addClassName("btn");
        print.getElement().executeJs("this.addEventListener('click', () => window.print())");
        var copied = new Span();
        copied.addClassName("dim");
        copied.getElement().setAttribute("role", "status");
        var copy = new CopyButton(SignInCodeFile.lines(codes, server), copied, "print them instead");
        Locale locale = UI.getCurrent().getLocale();
        var file = new Anchor(
                DownloadHandler.fromInputStream(_ -> {
                    byte[] bytes = SpreadsheetCsv.bytes(SignInCodeFile.csv(into, codes, server, locale));
                    return new DownloadResponse(
                            new ByteArrayInputStream(bytes),
                            "sign-in-codes.csv",
                            "text/csv;charset=utf-8",
                            bytes.length);
                }),
                AttachmentType.DOWNLOAD,
                "Download CSV");
        file.addClassName("btn");
        var done = new NativeButton("Done", _ -> confirmDone());
        done.addClassNames("btn", "primary");
        var actions = new Div(done, print, copy, file, copied);
        actions.addClassNames("act", "no-print");
        return actions;
    }

    private void confirmDone() {
        new Question(
                        "Have you saved the sign-in codes?",
                        "They cannot be shown again. You can issue new codes on the roster.",
                        "Cancel",
                        "Go to roster",
                        onDone)
                .open();
    }

    private ListItem card(NewLearner issued, String server) {
        var name = new Span(issued.person().name());
        name.addClassName("who");
        var code = new Span(issued.code().printed());
        code.addClassNames("mono", "key");
        var steps = new Span("To join “" + into.name() + "”, open " + server + "/" + JoinView.ROUTE
                + " and select “I have a sign-in code”.");
        steps.addClassNames("dim", "xs");
        return new ListItem(name, code, steps);
    }
}
