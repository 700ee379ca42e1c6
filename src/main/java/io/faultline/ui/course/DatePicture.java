package io.faultline.ui.course;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.Locale;

/// One horizontal line: open, due, late, closed, and where now is.
public final class DatePicture extends Div {

    /// Further right, the words of a mark stand before it: behind it stand those of the next.
    private static final double ROOM_BEHIND = 0.45;

    /// From its beginning, a part has its words above it: there the word of now stands higher.
    private static final double ROOM_OF_WORDS = 0.2;

    public DatePicture() {
        addClassName("date-line");
        getElement().setAttribute("role", "img");
    }

    public void show(DateLine line) {
        removeAll();
        getElement().setAttribute("aria-label", line.words());
        line.parts().forEach(part -> add(part(part)));
        // Dates with a year are too wide to stand side by side, so their times go on a second line.
        boolean withYears = line.marks().stream().anyMatch(mark -> mark.when().matches(".*\\d{4},.*"));
        setClassName("with-years", withYears);
        line.marks().forEach(mark -> add(mark(mark, withYears)));
        add(now(line));
    }

    private static Div part(DateLine.Part part) {
        var words = new Span(part.words());
        var drawn = new Div(words);
        drawn.addClassNames("part", part.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        drawn.getStyle().set("left", percent(part.from())).set("width", percent(part.to() - part.from()));
        return drawn;
    }

    private static Div mark(DateLine.Mark mark, boolean twoLines) {
        var word = new Span(mark.word());
        word.addClassName("word");
        var when = new Span(twoLines ? mark.when().replace(", ", "\n") : mark.when());
        when.addClassNames("num", "when");
        var drawn = new Div(word, when);
        drawn.addClassName("mark");
        drawn.setClassName("last", mark.at() > 0.99);
        drawn.setClassName("leans", mark.at() > ROOM_BEHIND);
        drawn.getStyle().set("left", percent(mark.at()));
        return drawn;
    }

    private static Div now(DateLine line) {
        double at = line.now();
        var drawn = new Div(new Span("now"));
        drawn.addClassName("now");
        drawn.setClassName(
                "crowded",
                line.parts().stream().anyMatch(part -> at >= part.from() && at < part.from() + ROOM_OF_WORDS));
        drawn.setClassName("before", at < 0);
        drawn.setClassName("after", at > 1);
        drawn.getStyle().set("left", percent(Math.clamp(at, 0, 1)));
        return drawn;
    }

    private static String percent(double part) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * part);
    }
}
