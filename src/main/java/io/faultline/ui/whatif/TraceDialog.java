package io.faultline.ui.whatif;

import io.faultline.advisor.RuleCard;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.whatif.WhatIfAnswer;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.rules.RuleLinks;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowDialog;
import java.util.function.Consumer;

/// Lists what the rules reported for an answer, and the rules that are disabled.
final class TraceDialog extends FlowDialog {

    TraceDialog(WhatIfAnswer answer, WhatIfHost host) {
        super("Why?");
        addClassName("what-if-trace");
        RuleLibrary library = host.rules().advisor().library();
        var rules = new Explained(library, host.ruleDisabler().map(this::closing));
        add(
                CitedList.of(answer.trace(), rules),
                Controls.hint("The same rules judge a design. Select an ID for the rule's inputs and source."));
        for (String rule : host.rules().context().off()) {
            String title = library.card(rule).map(RuleCard::title).orElse("");
            var row = Pieces.div("flow-heading", RuleLinks.inText("Disabled: " + rule + " " + title, rule));
            host.ruleEnabler().map(this::closing).ifPresent(enable -> {
                var button = Controls.button("Enable", "small", () -> enable.accept(rule));
                button.setAriaLabel("Enable rule " + rule);
                row.add(button);
            });
            add(row);
        }
    }

    private Consumer<String> closing(Consumer<String> action) {
        return rule -> {
            close();
            action.accept(rule);
        };
    }
}
