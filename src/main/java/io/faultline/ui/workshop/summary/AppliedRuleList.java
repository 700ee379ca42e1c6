package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Advice;
import io.faultline.advisor.RuleCard;
import io.faultline.advisor.RuleExemption;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Silenced;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.planning.report.text.AdviceText;
import io.faultline.planning.report.text.EvidenceText;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Check;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.rules.RuleLinks;
import io.faultline.ui.workshop.ActionStatus;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The exceptions of a scenario, and the rules that judged a design, by topic.
final class AppliedRuleList extends Div {

    AppliedRuleList(FlowState state, DesignResult design, Explained rules) {
        Advice advice = design.advice();
        UnorderedList exceptions = Pieces.in(new UnorderedList(), "open-items");
        Scenario assessed = design.scenario();
        for (RuleExemption exemption : assessed.exemptions()) {
            String text = EvidenceText.exception(exemption, assessed);
            exceptions.add(advice.silenced().stream()
                    .filter(rule -> rule.rule().equals(exemption.rule()))
                    .findFirst()
                    .map(rule -> disabledRule(state, rule, text))
                    .orElseGet(() -> new ListItem(RuleLinks.inText(text, exemption.rule()))));
        }
        advice.replacements().forEach(replacement -> exceptions.add(new ListItem(replacement.text())));
        RuleLibrary library = state.designs().orElseThrow().library();
        Map<String, CitedList> byTopic = new TreeMap<>();
        for (Sentence statement : design.appliedRules()) {
            byTopic.computeIfAbsent(topic(statement, design), _ -> new CitedList(rules))
                    .addStatement(
                            library.card(statement.rule()).map(RuleCard::title).orElse(statement.text()),
                            List.of(statement));
        }
        Div columns = Pieces.div("rule-columns");
        byTopic.forEach((topic, list) -> columns.add(DesignContent.section(topic, list)));
        add(
                Controls.hint("Select an ID for the rule's inputs and source. Rules revision " + advice.revision()
                        + ". " + EvidenceText.basis(assessed)),
                DesignContent.section("Exceptions", exceptions),
                columns);
    }

    private static String topic(Sentence statement, DesignResult design) {
        if (statement instanceof Check check) {
            return design.choice()
                            .filter(choice -> choice.trace().contains(check))
                            .isPresent()
                    ? "Architecture"
                    : check.topic().title();
        }
        return "Technologies";
    }

    private static ListItem disabledRule(FlowState state, Silenced rule, String text) {
        var error = new ActionStatus();
        NativeButton enable = Controls.button(
                "Enable",
                "small",
                () -> ExemptionDialog.enable(state, rule.rule()).ifPresent(error::fail));
        enable.setAriaLabel("Enable rule " + rule.rule());
        enable.setVisible(state.canEdit());
        return new ListItem(
                new Div(RuleLinks.inText(text, rule.rule()), Controls.hint(AdviceText.disabled(rule)), error), enable);
    }
}
