package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Finding;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import java.util.List;

/// What rules found, the worst first, each with its shape and its rule.
public final class FindingList extends UnorderedList {

    public FindingList(List<Finding> findings, Explained explained) {
        addClassName("found");
        findings.forEach(one -> {
            var sign = StatusIcon.of(one.weight()).sign();
            var word = Pieces.span("sr", AdviceText.weight(one.weight()) + ": ");
            add(new ListItem(sign, new Span(word, new Span(one.text())), explained.chip(one)));
        });
    }
}
