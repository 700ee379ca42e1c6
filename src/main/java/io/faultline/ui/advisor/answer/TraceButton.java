package io.faultline.ui.advisor.answer;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.result.verdict.Check;
import io.faultline.planning.result.verdict.RequirementVerdict;
import io.faultline.planning.result.verdict.SimulatedResult;
import io.faultline.planning.result.verdict.VerdictState;
import io.faultline.planning.result.verdict.VerdictText;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.advisor.element.VerdictBadge;
import java.util.Comparator;
import java.util.List;

/// Opens the checks behind a verdict, the worst first: each with its rule, the values compared and its source.
public final class TraceButton extends NativeButton {

    public TraceButton(RequirementVerdict verdict, Explained explained) {
        this(
                VerdictText.requirement(verdict),
                derivation(verdict),
                verdict.conditions().stream()
                        .flatMap(change -> change.causes().stream())
                        .toList(),
                verdict.trace(),
                explained);
    }

    private TraceButton(String subject, String derivation, List<Check> before, List<Check> trace, Explained explained) {
        super("Show trace", _ -> {
            Div content = Pieces.div("trace", new Paragraph(derivation));
            if (!before.isEmpty()) {
                content.add(
                        new H3("Before the required changes"),
                        list(before, explained),
                        new H3("After the required changes"));
            }
            content.add(list(trace, explained));
            explained.showTrace("Trace: " + subject, content);
        });
        addClassNames("linkish", "show-trace");
        setAriaLabel("Show trace: " + subject);
        setVisible(!trace.isEmpty());
    }

    private static UnorderedList list(List<Check> checks, Explained explained) {
        return new UnorderedList(checks.stream()
                .distinct()
                .sorted(Comparator.comparing(Check::result).reversed())
                .map(check -> item(check, explained))
                .toArray(ListItem[]::new));
    }

    private static ListItem item(Check check, Explained explained) {
        String outcome = check.result().title();
        Component badge = switch (check.result()) {
            case PASSED, OPEN, FAILED -> new VerdictBadge(VerdictState.of(check.result()), outcome);
            case NOT_CHECKED, WARNING -> Pieces.span("outcome", outcome);
        };
        Div head = Pieces.div("trace-head", badge, new Span(check.topic().title()));
        ListItem item = new ListItem(head, new Paragraph(check.text()));
        if (!check.rule().isEmpty()) {
            head.add(explained.chip(check));
            if (check.result() != CheckOutcome.NOT_CHECKED) {
                item.add(Pieces.in(new Paragraph(String.join(" · ", check.inputs())), "compared"));
            }
            item.add(Pieces.in(new Paragraph(Pieces.source(check.source())), "compared"));
        }
        return item;
    }

    private static String derivation(RequirementVerdict verdict) {
        String phases = VerdictText.phases(verdict);
        return (phases.isEmpty() ? "" : "Calculated: " + VerdictText.expected(verdict) + " = " + phases + ". ")
                + (verdict.isSimulated()
                        ? "Simulated: " + VerdictText.simulated(verdict) + ". " + VerdictText.runs(verdict) + ". "
                        : "")
                + verdict.simulated().map(SimulatedResult::note).orElse("");
    }
}
