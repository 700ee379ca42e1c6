package io.faultline.ui.course;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dialog.Dialog;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.classes.CourseClass;
import java.net.URI;

/// A join code to be read from the back row: one figure, where to type it, and the same for a phone's camera.
public final class Poster extends Dialog {

    private final CourseClass one;

    public Poster(CourseClass one) {
        this.one = one;
        addClassName("poster");
        setHeaderTitle("Join “" + one.name() + "”");
        var close = new NativeButton("Close", _ -> close());
        close.addClassName("btn");
        getFooter().add(close);
        // Only the browser knows under which name this server is reached.
        UI.getCurrent().getPage().fetchCurrentURL(shown -> show(WayIn.of(URI.create(shown.toString()))));
    }

    private void show(WayIn way) {
        var code = new Div(one.code().printed());
        code.addClassName("poster-code");
        var place = new Span(way.typed());
        place.addClassName("num");
        var words = new Paragraph(
                new Span("Open "),
                place,
                new Span(
                        one.rosterOnly()
                                ? " and enter your personal sign-in code. Later, sign in with this class code."
                                : " and enter this code and your name."));
        var text = new Div(code, words);
        add(text);
        if (way.isShared()) {
            addClassName("scanned");
            add(new QrCode(way.join(one.code().printed())));
        } else {
            var only =
                    new Paragraph("This address works only on this computer. Start the server with --host 0.0.0.0 to "
                            + "allow connections from other computers.");
            only.addClassName("poster-only");
            text.add(only);
        }
    }
}
