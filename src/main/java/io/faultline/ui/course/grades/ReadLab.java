package io.faultline.ui.course.grades;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.AnchorTarget;
import io.faultline.kernel.SimTime;
import io.faultline.lab.Check;
import io.faultline.lab.Lab;
import io.faultline.lab.Question;
import io.faultline.lab.Situation;
import io.faultline.lab.Variant;
import io.faultline.ui.verdict.Said;
import io.faultline.workbench.model.AttemptId;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// A lab as it is read in one attempt, and the time on its wall.
///
/// @param startsAt what the clocks on the wall show at virtual time zero
public record ReadLab(AttemptId attempt, Optional<Lab> lab, Variant variant, LocalTime startsAt) {

    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");

    /// What a check is called; its id where nobody can say more.
    public String name(String check) {
        return lab.map(of -> CheckNames.of(of, check)).orElse(check);
    }

    /// An answer as its learner meant it: of a choice its words, of a number its unit.
    public String answer(String check, String given) {
        return lab.flatMap(of -> of.check(check))
                .flatMap(Check::question)
                .map(question -> Said.shown(question, given))
                .orElse(given);
    }

    /// Returns the position of a check's step in the lab; 0 if it is unknown.
    int stepIndex(String check) {
        return lab.flatMap(of ->
                        of.check(check).flatMap(one -> of.step(one.step())).map(of.steps()::indexOf))
                .orElse(0);
    }

    /// Returns whether partial credit implies a further try. A number can also be close, and a prediction late.
    boolean losesPointsOnlyByRetry(String check) {
        return lab.flatMap(of -> of.check(check))
                .flatMap(Check::question)
                .filter(question -> question.kind() == Question.Kind.CHOICE && !question.isPrediction())
                .isPresent();
    }

    /// Without a fabric no time passes, and there is no moment to look back at.
    public boolean hasClock() {
        return lab.map(Lab::hasFabric).orElse(true);
    }

    /// The situation that a check is about, in a lab without a fabric.
    public Optional<Situation> situation(String check) {
        return lab.flatMap(of -> of.check(check).flatMap(one -> of.situation(variant, one)));
    }

    /// `10:04:12`, as on the bench.
    public String clock(SimTime time) {
        return CLOCK.format(startsAt.plus(time.micros(), ChronoUnit.MICROS));
    }

    /// The bench as it was at that second.
    public String path(SimTime time) {
        return "/bench/" + attempt + "?at=" + time.micros() / 1_000_000;
    }

    /// Leads there, beside the page that one is at.
    public Anchor link(SimTime time) {
        var link = new Anchor(path(time), clock(time), AnchorTarget.BLANK);
        link.addClassNames("num", "moment");
        link.setAriaLabel("View the lab at " + clock(time) + ", in a new tab");
        return link;
    }
}
