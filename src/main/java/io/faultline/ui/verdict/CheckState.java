package io.faultline.ui.verdict;

import com.vaadin.flow.component.html.Span;
import io.faultline.grading.Verdict;
import io.faultline.grading.task.TaskProgress;
import io.faultline.ui.fabric.Glyph;
import io.faultline.ui.fabric.view.Mark;
import java.util.List;

/// How a check stands, or a task with several: a shape, a word, and only then a colour.
public enum CheckState {
    PASSED("Passed", Mark.DONE, "up"),
    PARTLY("Partly passed", Mark.BOOTING, "isolated"),
    OPEN("Not completed", Mark.OPEN, "faint"),
    /// Its step is over, and what came of it is told later.
    DONE("Done", Mark.DONE, ""),
    /// Its tests have run, and their result is told later.
    SUBMITTED("Submitted", Mark.OPEN, ""),
    FAILED("Failed", Mark.DOWN, "down"),
    WAITING("Not graded automatically", Mark.UNMONITORED, "isolated"),
    NOT_GRADABLE("Internal error: no points lost", Mark.PAUSED, "paused"),
    NOT_MODELLED("Not simulated: no points lost", Mark.UNKNOWN, "absent"),
    EXCLUDED("Excluded", Mark.OFF, "faint"),
    LAPSED("Not needed: no points lost", Mark.OFF, "faint");

    private final String word;
    private final Mark mark;
    private final String tone;

    CheckState(String word, Mark mark, String tone) {
        this.word = word;
        this.mark = mark;
        this.tone = tone;
    }

    public String word() {
        return word;
    }

    /// `not-gradable`, for style sheets.
    public String key() {
        return name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    /// The shape in its colour.
    public Span glyph() {
        Span glyph = new Span(new Glyph(mark).plain());
        glyph.addClassName("st");
        if (!tone.isEmpty()) {
            glyph.addClassName(tone);
        }
        return glyph;
    }

    /// Shape and word in their colour.
    public Span sign() {
        Span sign = glyph();
        sign.add(new Span(word));
        return sign;
    }

    public static CheckState of(Verdict.State state) {
        return switch (state) {
            case PASSED -> PASSED;
            case PARTLY -> PARTLY;
            case OPEN -> OPEN;
            case FAILED -> FAILED;
            case WAITING -> WAITING;
            case NOT_GRADABLE -> NOT_GRADABLE;
            case NOT_MODELLED -> NOT_MODELLED;
            case LAPSED -> LAPSED;
        };
    }

    public static CheckState of(TaskProgress task) {
        return task.awaitsGrading() ? DONE : task.graded() ? of(task.result()) : OPEN;
    }

    /// Returns the state of a task or step whose checks have these states.
    public static CheckState combine(List<CheckState> states) {
        for (CheckState decides : List.of(FAILED, OPEN, WAITING, PARTLY)) {
            if (states.contains(decides)) {
                return decides;
            }
        }
        return states.contains(PASSED) ? PASSED : states.stream().findFirst().orElse(OPEN);
    }
}
