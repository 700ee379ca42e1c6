package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Sentence;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A list of statements, each with buttons that open the rules behind it.
public final class CitedList extends UnorderedList {

    private final Explained explained;

    public CitedList(Explained explained) {
        this.explained = explained;
        addClassName("cited");
    }

    public static CitedList of(List<? extends Sentence> statements, Explained explained) {
        CitedList list = new CitedList(explained);
        Set<String> seen = new HashSet<>();
        statements.stream()
                .filter(statement -> seen.add(statement.text()))
                .forEach(statement -> list.addStatement(statement.text(), List.of(statement)));
        return list;
    }

    public void addStatement(String text, List<? extends Sentence> rules) {

        ListItem item = new ListItem(new Span(text));
        rules.stream().filter(rule -> !rule.rule().isEmpty()).forEach(rule -> item.add(explained.chip(rule)));
        add(item);
    }
}
