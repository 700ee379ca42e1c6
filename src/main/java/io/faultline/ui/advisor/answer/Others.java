package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Advice;
import io.faultline.advisor.Line;
import io.faultline.advisor.Option;
import io.faultline.report.text.AdviceText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Why it is not one of the others: for each, what stops it or what it is for instead. Below them, answers beside the
/// founding table.
public final class Others extends Section {

    private final Explained explained;

    Others(Advice advice, Explained explained) {
        this.explained = explained;
        var design = advice.design();
        addClassName("others");
        add(Pieces.div("h", new H2("Other technologies")));
        Stream.concat(advice.options().stream(), advice.further().stream())
                .filter(option -> !design.core().contains(option))
                .forEach(option -> add(article(
                        option,
                        AdviceText.role(option, design),
                        design.spare().contains(option)
                                || (!option.technology().isFounding() && option.fit() != Option.Fit.BLOCKED))));
    }

    private Component article(Option option, String role, boolean isAnswer) {
        var heading = new H3(new Span(option.technology().displayName()));
        heading.add(Pieces.span("role", role));
        var list = new UnorderedList();
        Set<String> said = new HashSet<>();
        reasons(option, isAnswer).stream()
                .filter(line -> said.add(line.text()))
                .forEach(line -> list.add(new ListItem(
                        Verdict.of(line.kind()).sign(), new Span(line.text()), new RuleChip(line, explained))));
        return Pieces.in(new Article(), "other", heading, list);
    }

    /// The weightiest first; of one that is only for something else, that.
    private static List<Line> reasons(Option option, boolean isAnswer) {
        var against = Stream.of(option.blockedBy(), AdviceText.outstanding(option), option.despite(), option.whyNot())
                .flatMap(List::stream)
                .toList();
        return isAnswer || against.isEmpty()
                ? Stream.concat(option.because().stream(), against.stream()).toList()
                : against;
    }
}
