package io.faultline.ui.lab.text;

import io.faultline.grading.Answered;
import io.faultline.lab.Check;
import io.faultline.lab.Question;
import io.faultline.lab.Step;
import io.faultline.workbench.view.Aid;
import io.faultline.workbench.view.CheckView;
import io.faultline.workbench.view.LearnerView;
import java.util.Optional;

/// Which technology was chosen in a step, and whether it may be told what the rules say to it.
///
/// @param chosen id of a technology; empty when none was chosen
/// @param told   what the rules say may be told
/// @param later  when it will be, where it is not; may be empty
public record SituationChoice(String chosen, boolean told, String later) {

    public static SituationChoice of(LearnerView view, Step step) {
        Optional<CheckView> question = view.lab().checksOf(step).stream()
                .filter(SituationChoice::asksForTechnology)
                .findFirst()
                .map(check -> view.check(check.id()));
        Optional<Answered> answered = question.flatMap(check -> check.progress().answer());
        String chosen = answered.map(Answered::given).orElse("");
        boolean over = view.isSubmitted() || answered.filter(Answered::isLocked).isPresent();
        boolean correct = question.filter(check -> check.points() > 0).isPresent();
        boolean feedback = view.allows(Aid.FEEDBACK);
        if (feedback && !view.allows(Aid.ANSWERS) && !correct) {
            return new SituationChoice(
                    chosen,
                    false,
                    "The advisor's recommendation appears after a correct answer, or when you have no graded attempt left.");
        }
        return new SituationChoice(chosen, over && feedback, later(over, feedback, view.isSubmitted()));
    }

    private static boolean asksForTechnology(Check check) {
        return check.question().filter(Question::asksForTechnology).isPresent();
    }

    private static String later(boolean over, boolean feedback, boolean handedIn) {
        if (handedIn && !feedback) {
            return "The advisor's recommendation appears when your instructor releases the grades.";
        }
        if (feedback) {
            return over ? "" : "The advisor's recommendation appears here after you answer.";
        }
        return "The advisor's recommendation appears after you submit the lab.";
    }
}
