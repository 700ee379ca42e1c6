package io.faultline.ui.result;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import io.faultline.grading.HintBought;
import io.faultline.lab.Guard;
import io.faultline.lab.Step;
import io.faultline.lab.incident.CauseHint;
import io.faultline.ui.verdict.CheckState;
import io.faultline.ui.verdict.Points;
import io.faultline.workbench.view.ConstraintViolation;
import java.util.Optional;

/// House rules and hints, with what they cost.
final class Costs extends Section {

    Costs(Result result) {
        addClassName("costs");
        if (!result.lab().guards().isEmpty()) {
            UnorderedList rules = new UnorderedList();
            result.lab().guards().forEach(guard -> rules.add(rule(result, guard)));
            add(new H2("Constraints"), rules);
        }
        if (!result.view().hintsRead().isEmpty()) {
            UnorderedList hints = new UnorderedList();
            result.view().hintsRead().forEach(hint -> hints.add(hint(result, hint)));
            add(new H2("Hints"), hints);
        }
    }

    private static ListItem rule(Result result, Guard guard) {
        Optional<ConstraintViolation> broken = result.view().totals().violationOf(guard);
        return broken.map(violation -> line(
                        CheckState.FAILED,
                        guard.rule(),
                        broken(result, guard, violation),
                        guard.voids() ? "void" : "−" + violation.penalty()))
                .orElseGet(() -> line(
                        result.isFinal() ? CheckState.PASSED : CheckState.OPEN,
                        guard.rule(),
                        new Paragraph(kept(result)),
                        ""));
    }

    private static String kept(Result result) {
        if (result.showsPoints()) {
            return result.isOver() ? "Met." : "Met so far.";
        }
        return result.withheld()
                ? "The result appears when your instructor releases the grades."
                : "The result appears after you submit the lab.";
    }

    private static Component broken(Result result, Guard guard, ConstraintViolation violation) {
        Paragraph told = RowWords.labeled("Violated", violation.observed() + " ");
        violation.at().ifPresent(at -> told.add(result.at(at).link()));
        String cost = guard.voids()
                ? "voids the attempt"
                : "costs " + Points.of(guard.penalty()) + (guard.outage().isPresent() ? " for each VM" : "");
        return new Div(told, new Paragraph("This constraint applies in every step. Violating it " + cost + "."));
    }

    private static ListItem hint(Result result, HintBought hint) {
        if (hint.isWrongRepair()) {
            return line(
                    CheckState.DONE,
                    "Wrong guess " + hint.number() + " with Repair-Fault",
                    new Paragraph("The technician found nothing wrong."),
                    "−" + hint.cost());
        }
        if (hint.isUndo()) {
            return line(CheckState.DONE, "Undo", new Paragraph("It counts as help."), "free");
        }
        String stepId = hint.commandStep().orElse(hint.step());
        String step = result.lab().step(stepId).map(Step::title).orElse(stepId);
        Paragraph told = new Paragraph("Viewed");
        if (result.lab().hasFabric()) {
            told.add(" at ");
            told.add(result.at(hint.at()).link());
        }
        if (hint.cost() > 0 && !result.lab().isIncident()) {
            told.add(". Hints cost points in " + result.mode().shown() + " mode, and are free in Guided mode.");
        }
        return line(
                CheckState.DONE,
                result.lab().hintsOf(hint.step()).stream()
                        .filter(one -> one.number() == hint.number())
                        .flatMap(one -> one.about().stream())
                        .map(CauseHint::title)
                        .findFirst()
                        .orElse((hint.commandStep().isPresent() ? "Show the command" : "Hint " + hint.number()) + ", "
                                + step),
                told,
                hint.cost() == 0 ? "free" : "−" + hint.cost());
    }

    private static ListItem line(CheckState state, String title, Component told, String price) {
        Span cost = new Span(price);
        cost.addClassNames("num", "cost");
        Div words = new Div(new Span(title), told);
        words.addClassName("cost-words");
        return new ListItem(state.glyph(), words, cost);
    }
}
