package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Sentence;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.compliance.ComplianceRow;
import io.faultline.planning.result.compliance.ComplianceState;
import io.faultline.planning.result.compliance.PolicyCompliance;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.MissCause;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.status.ForecastText;
import io.faultline.planning.status.ResilienceRow;
import io.faultline.planning.status.ResilienceStatus;
import io.faultline.planning.status.ResilienceTopic;
import io.faultline.planning.status.ResilienceVerdict;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.StatusIcon;
import io.faultline.ui.rules.RuleLinks;
import io.faultline.ui.workshop.Controls;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/// Renders the rows of a status, the policy and the other findings, and marks what has changed.
@StyleSheet("resilience.css")
public final class StatusRows extends Div {
    private static final int MOST_RULES = 4;

    /// Supplies the buttons of the rows.
    public interface Buttons {
        /// Returns each button of a row by its label.
        SequencedMap<String, Runnable> of(ResilienceRow row);
    }

    private final Map<ResilienceTopic, VerdictRow> rows = new EnumMap<>(ResilienceTopic.class);
    private final VerdictRow policy = new VerdictRow();
    private final NativeDetails others = new NativeDetails();
    private final Place place;
    private final Buttons buttons;
    private List<Finding> shownFindings = List.of();

    /// Where the rows stand, which decides what they include.
    public enum Place {
        SANDBOX,
        /// The policy has its own card there.
        TODAY,
        /// Withholds the policy and the suggested technologies.
        LAB
    }

    public StatusRows(Place place, Buttons buttons) {
        this.place = place;
        this.buttons = buttons;
        addClassName("resilience-rows");
        for (ResilienceTopic topic : ResilienceTopic.values()) {
            var row = new VerdictRow();
            row.getElement().setAttribute("data-topic", topic.key());
            rows.put(topic, row);
            add(row);
        }
        policy.getElement().setAttribute("data-topic", "policy");
        others.addClassName("resilience-others");
        others.setVisible(false);
        add(place == Place.SANDBOX ? List.of(policy, others) : List.of(others));
    }

    /// Shows a status, and returns how many rows differ from an earlier one.
    public int show(ResilienceStatus status, ResilienceStatus earlier, String policyName, Explained explained) {
        int changed = 0;
        for (ResilienceRow row : status.rows()) {
            ResilienceRow before = earlier.row(row.topic());
            boolean differs = row.verdict() != before.verdict()
                    || (row.forecast().isPresent() == before.forecast().isPresent()
                            && !row.summary().equals(before.summary()));
            VerdictRow view = Objects.requireNonNull(rows.get(row.topic()));
            show(view, row, explained);
            view.setChanged(differs);
            changed += differs ? 1 : 0;
        }
        if (place == Place.SANDBOX) {
            boolean differs = !states(status.compliance()).equals(states(earlier.compliance()));
            showPolicy(status.compliance(), policyName);
            policy.setChanged(differs);
            changed += differs ? 1 : 0;
        }
        if (!status.otherFindings().equals(shownFindings)) {
            shownFindings = status.otherFindings();
            long problems = shownFindings.stream()
                    .filter(finding -> finding.weight() == Finding.Weight.BAD)
                    .count();
            others.setSummaryText(Plural.of(shownFindings.size(), "other finding")
                    + (problems == 0 ? "" : ", with " + Plural.of(problems, "problem")));
            others.setContent(new FindingList(shownFindings, explained));
            others.setVisible(!shownFindings.isEmpty());
        }
        return changed;
    }

    private void show(VerdictRow view, ResilienceRow row, Explained explained) {
        boolean situation =
                ResilienceTopic.SITUATIONS.contains(row.topic()) && row.verdict() != ResilienceVerdict.NOT_APPLICABLE;
        boolean manual = row.verdict() == ResilienceVerdict.COVERED
                && row.forecast()
                        .filter(forecast -> forecast.failover().isPresent())
                        .isPresent();
        view.show(
                row.topic().title(),
                StatusIcon.of(row.verdict()),
                !row.expected() && row.verdict() == ResilienceVerdict.NOT_COVERED,
                row.label()
                        + (manual
                                ? " (manual)"
                                : situation && row.forecast().isEmpty() && row.verdict() != ResilienceVerdict.UNKNOWN
                                        ? " (calculated)"
                                        : ""),
                row.summary());
        List<String> notes = new ArrayList<>();
        row.forecast()
                .map(ForecastText::describe)
                .ifPresent(text -> notes.add(
                        row.summary().contains(text) ? "This is the worst simulated case." : "Simulated: " + text));
        if (place == Place.SANDBOX
                && row.forecast().stream()
                        .flatMap(forecast -> forecast.offline().stream())
                        .anyMatch(vm -> vm.cause() == MissCause.NO_MEMORY)) {
            notes.add("Give the VMs less memory under Settings, or add memory or a host under Edit environment.");
        }
        row.suggestion()
                .filter(_ -> place != Place.LAB)
                .map(Technology::displayName)
                .ifPresent(name -> notes.add(name + " would cover this."));
        // A rule can report on each VM or node. The first stands for all.
        Map<String, Sentence> byRule = new LinkedHashMap<>();
        row.rules().stream()
                .filter(sentence ->
                        row.verdict().compareTo(ResilienceVerdict.PARTLY_COVERED) <= 0 || !isReassuring(sentence))
                .forEach(sentence -> byRule.putIfAbsent(sentence.rule(), sentence));
        List<Sentence> rules = byRule.values().stream().limit(MOST_RULES).toList();
        SequencedMap<String, Runnable> actions = buttons.of(row);
        view.showDetails(List.of(notes, rules, List.copyOf(actions.keySet())), () -> {
            List<Component> parts = new ArrayList<>();
            Div bar = Pieces.div("resilience-actions");
            actions.forEach((label, action) -> {
                var button = Controls.button(label, "small", action);
                button.setAriaLabel(
                        label + " (" + Phrases.lowerFirst(row.topic().title()) + ")");
                bar.add(button);
            });
            parts.add(bar);
            notes.forEach(note -> parts.add(new Paragraph(note)));
            UnorderedList list = Pieces.in(new UnorderedList(), "resilience-rules");
            rules.forEach(rule -> list.add(new ListItem(new Span(rule.text() + " "), explained.chip(rule))));
            parts.add(rules.isEmpty() && notes.isEmpty() ? new Paragraph("No rule reports on this.") : list);
            return parts;
        });
    }

    /// A passed check describes the repaired cluster, so it would contradict a row that the present state has
    /// lowered.
    private static boolean isReassuring(Sentence sentence) {
        return (sentence instanceof Check check && check.result() == CheckOutcome.PASSED)
                || (sentence instanceof Finding finding && finding.weight() == Finding.Weight.GOOD);
    }

    private void showPolicy(PolicyCompliance compliance, String name) {
        List<ComplianceRow> limits = compliance.rows().stream()
                .filter(limit -> limit.state() != ComplianceState.NOT_APPLICABLE)
                .toList();
        int met = compliance.withState(ComplianceState.COMPLIES).size();
        policy.show(
                name.isEmpty() ? "Policy" : "Policy: " + name,
                StatusIcon.of(limits.isEmpty() ? ComplianceState.NOT_APPLICABLE : compliance.state()),
                false,
                limits.isEmpty() ? "None" : met + " of " + limits.size() + " met",
                limits.isEmpty()
                        ? "No policy applies to this cluster."
                        : compliance.violation().orElseGet(compliance::summary));
        policy.showDetails(
                List.of(limits),
                () -> limits.isEmpty()
                        ? List.of(new Paragraph("To check it against a policy of your own, open it in the advisor."))
                        : limits.stream()
                                .<Component>map(limit -> StatusIcon.of(limit.state())
                                        .line(
                                                new Span(limit.title() + " (" + limit.required() + "). "
                                                        + limit.result() + " "),
                                                limit.rule().isEmpty() ? new Span() : RuleLinks.of(limit.rule())))
                                .toList());
    }

    private static List<ComplianceState> states(PolicyCompliance compliance) {
        return compliance.rows().stream().map(ComplianceRow::state).toList();
    }
}
