package io.faultline.ui.course.mine;

import io.faultline.course.assignments.MyAssignment;
import io.faultline.lab.Lab;
import io.faultline.lab.incident.IncidentSeries;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.verdict.ModeWords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a learner is told about the time and the restrictions of an exam before starting it.
final class ExamBriefing {

    private ExamBriefing() {}

    /// @param lab empty if it is no longer in the catalog
    /// @param part whether it is a part of a final exam
    static List<String> of(MyAssignment given, boolean part, Optional<Lab> lab, Instant now) {
        List<String> facts = new ArrayList<>();
        if (part) {
            facts.add("This is one part of the final exam.");
        }
        String end = part ? "until you submit the last part" : "until you submit";
        given.exam().timeLimit().ifPresent(limit -> {
            facts.add("You have " + GivenWords.exactTime(limit)
                    + " from when you start. The time keeps running if you leave the page, and the attempt is "
                    + "submitted automatically when it is up.");
            MineState.end(given)
                    .map(time -> Duration.between(now, time))
                    .filter(left -> left.compareTo(limit) < 0)
                    .ifPresent(left -> facts.add("The exam closes in " + GivenWords.exactTime(left)
                            + ", so you will not have the full time."));
        });
        GivenWords.closedInExam(
                        given.exam().closesOtherAttempts(),
                        given.exam().closesSandbox(),
                        given.exam().closesAdvisor())
                .ifPresent(closed -> facts.add("Closed " + end + ": " + closed + "."));
        if (!given.exam().closesAdvisor()) {
            facts.add(GivenWords.advisorAvailable());
        }
        boolean timed = given.exam().timeLimit().isPresent();
        String score = given.released()
                ? "Your score is hidden " + end + "."
                : "Your score is hidden until your instructor releases the grades.";
        if (IncidentSeries.ofId(given.lab()).isPresent()) {
            facts.add("You get one incident, without hints. Your fix is checked only when you submit it.");
            facts.add(score);
            return facts;
        }
        facts.addAll(lab.map(found -> timed ? ModeWords.examRules(found, score) : ModeWords.beforeExam(found, score))
                .orElseGet(() -> List.of("Hints and the commands for the tasks are hidden.", score)));
        return facts;
    }
}
