package io.faultline.ui.rules;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Pre;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.library.RuleFile;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.shell.Visitor;
import io.faultline.ui.workshop.Controls;

/// Shows the parts of a rule.
public final class RuleDetails {
    private RuleDetails() {}

    /// Returns the card of a rule, whose ID links to the catalog.
    public static Div card(RuleCard card) {
        Div body = body(card);
        body.addComponentAsFirst(Pieces.div("head", RuleLinks.of(card.id()), Pieces.span("dim", card.title())));
        return body;
    }

    static Div body(RuleCard card) {
        return Pieces.div(
                "rule-card",
                part("Summary", Pieces.prose(card.synopsis())),
                part("Reason", Pieces.prose(card.why())),
                part("Resolution", Pieces.prose(card.recommendation())),
                part("Example", Pieces.prose(card.example())),
                part("Source", Pieces.source(card.source())));
    }

    private static Div part(String heading, Component content) {
        return Pieces.div("block", new H3(heading), content);
    }

    /// Returns the Drools source and the test cases. Those of a custom rule may be confidential, so only staff get
    /// them.
    ///
    /// @param open whether the source is expanded
    public static Component source(RuleFile rule, RuleLibrary library, Visitor visitor, boolean open) {
        if (library.customRules().containsKey(rule.id()) && !visitor.teaches()) {
            return Controls.hint("This is a custom rule. Only staff can see its source and test cases.");
        }
        NativeDetails drools =
                code("Drools source", rule.rule().replaceAll("(?m)^(?:package|import|global) .*\\R+", ""));
        drools.setOpen(open);
        return Pieces.div("rule-sources", drools, code("Test cases", rule.suite()));
    }

    private static NativeDetails code(String title, String text) {
        return new NativeDetails(title, Pieces.in(new Pre(text.strip()), "rule-source"));
    }
}
