package io.faultline.advisor.facts;

import io.faultline.advisor.Piece;
import java.util.function.Consumer;

/// The steps of one design rule. The first step whose condition holds is the result; without one the rule is silent.
///
/// A short text takes the place of an architecture rule's message on a card or in a list.
public final class CheckSteps {

    private final RuleResult.Firing firing;
    private final Consumer<RuleResult> results;
    private boolean decided;
    private String keys = "";

    public CheckSteps(RuleResult.Firing firing, Consumer<RuleResult> results) {
        this.firing = firing;
        this.results = results;
    }

    /// Names the scenario keys that the following steps depend on. The verdict lists those that the scenario lacks.
    ///
    /// @param scenarioKeys keys under `have`, separated by commas; they replace those of an earlier call
    public CheckSteps uses(String scenarioKeys) {
        keys = scenarioKeys;
        return this;
    }

    /// Passes under a limit on a missing figure, which makes the affected requirements Met if.
    ///
    /// @param clause completes "Holds while", without a period
    public CheckSteps limitIf(boolean condition, String clause) {
        return condition
                ? step(true, CheckOutcome.PASSED, Remedy.NONE, Piece.OTHER, "Holds while " + clause + ".", "", clause)
                : this;
    }

    /// Makes the affected requirements Not met.
    public CheckSteps failIf(boolean condition, String reason) {
        return failIf(condition, Remedy.NONE, reason);
    }

    public CheckSteps failIf(boolean condition, String reason, String shortText) {
        return step(condition, CheckOutcome.FAILED, reason, shortText);
    }

    /// Makes the remedy a required change, or the affected requirements Not met if it is not possible.
    public CheckSteps failIf(boolean condition, Remedy remedy, String reason) {
        return step(condition, CheckOutcome.FAILED, remedy, remedy.piece(), reason);
    }

    public CheckSteps failIf(boolean condition, Remedy remedy, String reason, String shortText) {
        return step(condition, CheckOutcome.FAILED, remedy, remedy.piece(), reason, shortText, "");
    }

    /// Makes the affected requirements Unknown.
    ///
    /// @param piece what an unfavorable answer would require; designs are ranked by it
    public CheckSteps askIf(boolean condition, Piece piece, String question) {
        return step(condition, CheckOutcome.OPEN, Remedy.NONE, piece, question);
    }

    public CheckSteps askIf(boolean condition, Piece piece, String question, String shortText) {
        return step(condition, CheckOutcome.OPEN, Remedy.NONE, piece, question, shortText, "");
    }

    /// Settles an open question with a required change, or else asks it.
    public CheckSteps proposeIf(boolean condition, Remedy remedy, String question) {
        return step(condition, CheckOutcome.OPEN, remedy, remedy.piece(), question);
    }

    public CheckSteps proposeIf(boolean condition, Remedy remedy, String question, String shortText) {
        return step(condition, CheckOutcome.OPEN, remedy, remedy.piece(), question, shortText, "");
    }

    /// Lists a text under Not checked. Summaries show all of it.
    public CheckSteps skipIf(boolean condition, String text) {
        return skipIf(condition, "", text);
    }

    /// Lists `subject: detail` under Not checked. Summaries show only the subject.
    public CheckSteps skipIf(boolean condition, String subject, String detail) {
        return step(condition, CheckOutcome.NOT_CHECKED, detail, subject);
    }

    /// Chooses among remedies where another rule has asked for one of them.
    public CheckSteps passIf(boolean condition, Remedy choice, String reason) {
        return step(condition, CheckOutcome.PASSED, choice, choice.piece(), reason);
    }

    /// Advises a remedy on which no verdict depends.
    public CheckSteps warnIf(boolean condition, Remedy remedy, String warning, String shortText) {
        return step(condition, CheckOutcome.WARNING, remedy, remedy.piece(), warning, shortText, "");
    }

    public CheckSteps warnIf(boolean condition, String warning) {
        return warnIf(condition, warning, "");
    }

    public CheckSteps warnIf(boolean condition, String warning, String shortText) {
        return step(condition, CheckOutcome.WARNING, warning, shortText);
    }

    public CheckSteps passIf(boolean condition, String evidence) {
        return passIf(condition, evidence, "");
    }

    /// Passes with a short form for the headline.
    ///
    /// @param shortText a clause, in which `{meets}` stands for words such as "meets both requirements"
    public CheckSteps passIf(boolean condition, String evidence, String shortText) {
        return step(condition, CheckOutcome.PASSED, evidence, shortText);
    }

    public void fail(Remedy remedy, String reason) {
        failIf(true, remedy, reason);
    }

    public void fail(Remedy remedy, String reason, String shortText) {
        failIf(true, remedy, reason, shortText);
    }

    public void fail(String reason) {
        failIf(true, reason);
    }

    public void fail(String reason, String shortText) {
        failIf(true, reason, shortText);
    }

    public void ask(Piece piece, String question) {
        askIf(true, piece, question);
    }

    public void propose(Remedy remedy, String question) {
        proposeIf(true, remedy, question);
    }

    /// Warns, and names a remedy that is applied to the listed designs after the ranking.
    public void warn(Remedy remedy, String warning) {
        step(true, CheckOutcome.WARNING, remedy, remedy.piece(), warning);
    }

    public void warn(String warning) {
        warnIf(true, warning);
    }

    public void warn(String warning, String shortText) {
        warnIf(true, warning, shortText);
    }

    public void skip(String text) {
        skipIf(true, text);
    }

    public void skip(String subject, String detail) {
        skipIf(true, subject, detail);
    }

    public void limit(String clause) {
        limitIf(true, clause);
    }

    public void pass(String evidence) {
        passIf(true, evidence);
    }

    public void pass(String evidence, String shortText) {
        passIf(true, evidence, shortText);
    }

    private CheckSteps step(boolean condition, CheckOutcome outcome, Remedy remedy, Piece piece, String text) {
        return step(condition, outcome, remedy, piece, text, "", "");
    }

    private CheckSteps step(boolean condition, CheckOutcome outcome, String text, String shortText) {
        return step(condition, outcome, Remedy.NONE, Piece.OTHER, text, shortText, "");
    }

    private CheckSteps step(
            boolean condition,
            CheckOutcome outcome,
            Remedy remedy,
            Piece piece,
            String text,
            String shortText,
            String clause) {
        if (condition && !decided) {
            decided = true;
            var result = new RuleResult(firing, outcome, remedy, piece, text, clause, keys, shortText);
            results.accept(firing.disabled() ? disabled(result) : result);
        }
        return this;
    }

    private RuleResult disabled(RuleResult result) {
        String text = "it would report this. " + result.text();
        return new RuleResult(
                firing,
                CheckOutcome.NOT_CHECKED,
                Remedy.NONE,
                Piece.OTHER,
                text,
                "",
                "",
                "Disabled rule " + firing.rule());
    }
}
