package io.faultline.ui.situation;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Line;
import io.faultline.advisor.Option;
import io.faultline.advisor.Prerequisite;
import io.faultline.advisor.Told;
import io.faultline.lab.Situation;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import io.faultline.ui.rules.RuleLinks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What the rules say to a situation: what is right and why, and why not what was chosen. Each sentence has the id of
/// its rule, which links to the rule catalog.
public final class RulesSay extends Section {
    private final Heading level;

    /// @param chosen the id of a technology; empty when none was chosen
    /// @param over   nothing is asked any more, so that limits are told too
    public RulesSay(Situation situation, String chosen, boolean over, Heading level) {
        this.level = level;
        addClassName("rules-say");
        List<Option> right = situation.right();
        String several = right.size() == 2 ? "both" : "all of these";
        add(level.of(right.size() > 1 ? "Recommendation: " + several + " options are correct" : "Recommendation"));
        if (right.isEmpty()) {
            add(new Paragraph("No technology meets these requirements."));
        }
        right.forEach(option -> add(right(option, option.technology().name().equals(chosen), over)));
        chosen(situation, chosen).filter(option -> !right.contains(option)).ifPresent(option -> add(wrong(option)));
    }

    private static Optional<Option> chosen(Situation situation, String chosen) {
        return situation.options().stream()
                .filter(option -> option.technology().name().equals(chosen))
                .findFirst();
    }

    private Component right(Option option, boolean chosen, boolean over) {
        Div part = part(option, chosen ? "your choice" : "", Mark.DONE, "up", "right");
        part.add(lines(option.because()));
        list(part, "Trade-offs", option.despite());
        list(part, "Required changes", missing(option, Told.NO));
        list(part, "Information needed", missing(option, Told.UNKNOWN));
        if (over) {
            list(part, "Does not protect against", option.doesNotProtect());
        }
        return part;
    }

    private Component wrong(Option option) {
        Div part = part(option, "your choice", Mark.DOWN, "down", "wrong");
        part.add(lines(Stream.of(
                        option.blockedBy(),
                        missing(option, Told.NO),
                        option.whyNot(),
                        option.despite(),
                        missing(option, Told.UNKNOWN))
                .flatMap(List::stream)
                .toList()));
        return part;
    }

    private static List<Line> missing(Option option, Told met) {
        return option.prerequisites().stream()
                .filter(one -> one.met() == met)
                .map(Prerequisite::line)
                .toList();
    }

    private Div part(Option option, String note, Mark mark, String tone, String kind) {
        HtmlContainer title = level.below().of("");
        Span sign =
                new Span(new Glyph(mark).plain(), new Span(option.technology().displayName()));
        sign.addClassNames("st", tone);
        title.add(sign);
        if (!note.isEmpty()) {
            Span tag = new Span(note);
            tag.addClassName("tag");
            title.add(tag);
        }
        Div part = new Div(title);
        part.addClassNames("rules-option", kind);
        return part;
    }

    private static void list(Div part, String lead, List<Line> lines) {
        if (!lines.isEmpty()) {
            Paragraph words = new Paragraph(lead);
            words.addClassName("rules-lead");
            part.add(words, lines(lines));
        }
    }

    private static UnorderedList lines(List<Line> lines) {
        UnorderedList list = new UnorderedList();
        for (Line line : lines) {
            if (line.rule().isEmpty()) {
                list.add(new ListItem(line.text()));
                continue;
            }
            Anchor rule = Pieces.in(RuleLinks.of(line.rule()), "rule-id num");
            list.add(new ListItem(new Span(line.text() + " "), rule));
        }
        return list;
    }
}
