package io.faultline.ui.workshop.summary;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.advisor.facts.CheckOutcome;
import io.faultline.planning.report.text.Rejection;
import io.faultline.planning.result.ArchitectureChoice;
import io.faultline.planning.result.DecisionReasons;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.answer.ScenarioAnswer;
import io.faultline.planning.result.answer.TechnologyAnswer;
import io.faultline.ui.advisor.answer.CitedList;
import io.faultline.ui.advisor.answer.Explained;
import io.faultline.ui.workshop.Controls;
import io.faultline.ui.workshop.flow.FlowState;
import java.util.List;
import java.util.stream.Stream;

/// The rules that chose the technologies and the architecture of a design, each with a button that opens it.
final class DecidingRules extends Div {

    DecidingRules(FlowState state, DesignResult design, Explained rules) {
        ScenarioAnswer answer = ScenarioAnswerCard.answerOf(state, design);
        var technologies = new CitedList(rules);
        for (TechnologyAnswer use : answer.technologies()) {
            technologies.addStatement(use.sentence(), use.reason().stream().toList());
            use.rival()
                    .ifPresent(rival -> technologies.addStatement(
                            rival.question() + " " + rival.reason().text(), List.of(rival.reason())));
        }
        var obstacles = new CitedList(rules);
        answer.obstacles().forEach(obstacle -> obstacles.addStatement(obstacle.text(), List.of(obstacle.check())));
        int index = Math.max(
                0,
                state.summary().designs().stream()
                        .map(DesignResult::name)
                        .toList()
                        .indexOf(design.name()));
        var reasons = new DecisionReasons(state.summary(), index);
        add(
                new DecidingFactors(design, rules),
                DesignContent.section("Not met", obstacles),
                DesignContent.section("Advantages", new Paragraph(index == 0 ? "" : reasons.inFavor())),
                DesignContent.section(
                        index == 0 ? "Architecture" : "Why it is not ranked first",
                        CitedList.of(
                                // The rules gave their reason before the simulation, which it may contradict.
                                design
                                        .choice()
                                        .map(ArchitectureChoice::reason)
                                        .filter(reason -> reason.result() != CheckOutcome.PASSED
                                                || !design.isLoweredBySimulation())
                                        .stream()
                                        .toList(),
                                rules)),
                DesignContent.section("Drawbacks", Controls.list(drawbacks(design))),
                DesignContent.section("Technologies", technologies),
                DesignContent.section(
                        "Other options",
                        Controls.list(
                                Rejection.of(reasons, state.inputs().given().prices()).stream()
                                        .map(Rejection::text)
                                        .toList())));
    }

    private static List<String> drawbacks(DesignResult design) {
        String uncovered =
                design.notCovered().isEmpty() ? "" : "Not covered: " + String.join(", ", design.notCovered()) + ".";
        return Stream.of(design.drawback(), uncovered)
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
