package io.faultline.ui.result;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.checkbox.Checkbox;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Aside;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import io.faultline.course.grades.GradeInputs;
import io.faultline.course.grades.GradeSheet;
import io.faultline.lab.Step;
import io.faultline.lab.course.WhatIfLink;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.ui.course.grades.HealthFindings;
import io.faultline.ui.shell.progress.NextStep;
import io.faultline.workbench.view.Aid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What came of an attempt: the score, its steps, a row a check, what was lost to rules and hints, the variant.
final class ResultPage extends Div {

    private final Div rows = new Div();
    private final Div ways;

    /// @param again begins a new attempt in the same mode
    /// @param next what follows in the course, or the next lab of the catalog
    /// @param assigned the owner can start or continue an assignment of this lab
    ResultPage(Result result, Runnable again, Optional<NextStep> next, boolean assigned) {
        addClassName("result");
        Map<Step, StepRows> sections = new LinkedHashMap<>();
        int number = 0;
        for (Step step : result.lab().steps()) {
            number++;
            String worth = StepStrip.worth(result, step, result.score(step));
            sections.put(
                    step,
                    new StepRows(
                            number + " " + step.title(), worth, SituationTold.of(result, step), result.rows(step)));
        }
        rows.addClassName("result-rows");
        if (result.isFinal()
                && sections.keySet().stream()
                        .flatMap(step -> result.rows(step).stream())
                        .anyMatch(row -> row.lost() > 0)) {
            rows.add(
                    new Checkbox("Show only lost points", change -> rows.setClassName("only-lost", change.getValue())));
        }
        sections.values().forEach(rows::add);
        List<Row> added = result.addedRows();
        if (!added.isEmpty()) {
            rows.add(new StepRows("Added by a regrade", StepScore.of(added).text(), Optional.empty(), added));
        }
        result.assigned().flatMap(one -> one.history(Optional.of(result.lab()))).ifPresent(rows::add);
        Aside side = new Aside();
        result.assigned().flatMap(grade -> grade.calculation(result.lab())).ifPresent(side::add);
        if (!result.hasRegradedDeductions()) {
            side.add(new Costs(result));
        }
        boolean incident = result.lab().isIncident();
        if (!incident && result.view().allows(Aid.BEYOND_WINDOWS)) {
            side.add(new VariantCard(result));
        }
        side.getElement().setAttribute("aria-label", incident ? "Deductions" : "Deductions and variant");
        Div body = new Div(rows, side);
        body.addClassName("result-body");
        Optional<GradeInputs> inputs = result.graded().map(GradeSheet::inputs);
        var health = new HealthFindings(
                new H2("Health check"),
                inputs.map(GradeInputs::health).orElseGet(result::health),
                inputs.map(GradeInputs::overrides).orElse(List.of()),
                _ -> submissionLink(result));
        ways = ways(result, again, next, assigned);
        add(new ResultHead(result, ways), health);
        if (!incident) {
            add(new StepStrip(result, sections));
        }
        add(body);
    }

    /// Damage can be repaired until submission, so that is the moment that decides a deduction.
    private static List<Component> submissionLink(Result result) {
        return result.receipt().stream()
                .map(receipt -> result.at(receipt.time()).link())
                .<Component>map(link -> new Paragraph(new Span("Found at submission: "), link))
                .toList();
    }

    /// Links to a what-if page with the values of this attempt, once the lab's answers may be shown.
    void offerWhatIf(Result result, WhatIfLink link) {
        if (result.own()
                && result.isOver()
                && result.tellsRubric()
                && result.view().allows(Aid.ANSWERS)) {
            WhatIfTopic topic = WhatIfTopic.findByKey(link.page()).orElseThrow();
            var values = new WhatIfValues(link.valuesFor(result.variant()::text));
            ways.addComponentAtIndex(
                    ways.getComponentCount() - 1, back("/" + topic.path(values), "What if: " + topic.title()));
        }
    }

    void addBelowChecks(Component section) {
        rows.add(section);
    }

    private static Div ways(Result result, Runnable again, Optional<NextStep> next, boolean assigned) {
        Div ways = new Div();
        ways.addClassName("act");
        if (result.lab().isIncident()) {
            ways.add(back("/result/" + result.attempt(), "View debrief"));
            return ways;
        }
        Anchor bench = new Anchor("/bench/" + result.attempt(), bench(result));
        bench.addClassName("btn");
        if (!result.own()) {
            ways.add(bench, back("/teach", "Back to classes"));
            return ways;
        }
        if (result.isPractice() && assigned) {
            ways.add(
                    new Paragraph("This lab is also assigned to you. This attempt does not count for the assignment."));
        }
        if (assigned && (result.isPractice() || result.isOver())) {
            ways.add(back("/?lab=" + result.lab().id(), "Go to the assignment"));
        }
        if (result.isOver()) {
            next.ifPresent(step -> {
                Anchor link = back(step.path(), step.label());
                link.addClassNames("primary", "next-lab");
                ways.add(link);
            });
            if (result.isPractice()) {
                NativeButton fresh = new NativeButton(
                        result.lab().variants().areAlike() ? "Start again" : "Start again with a new variant",
                        click -> again.run());
                fresh.addClassName("btn");
                ways.add(fresh);
            }
            ways.add(bench);
        } else {
            bench.addClassName("primary");
            ways.add(bench);
        }
        ways.add(back("/", "Back to start page"));
        return ways;
    }

    private static String bench(Result result) {
        return result.own() && !result.isOver() ? "Continue lab" : "View lab";
    }

    private static Anchor back(String path, String words) {
        Anchor back = new Anchor(path, words);
        back.addClassName("btn");
        return back;
    }
}
