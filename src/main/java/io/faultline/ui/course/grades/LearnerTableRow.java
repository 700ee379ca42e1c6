package io.faultline.ui.course.grades;

import io.faultline.account.person.PersonId;
import io.faultline.course.assignments.Allowance;
import io.faultline.course.classes.Member;
import io.faultline.course.exams.ExamStatus;
import io.faultline.ui.course.Count;
import io.faultline.ui.course.GivenWords;
import io.faultline.ui.shell.LocalTimes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A learner in the table of an assignment: their grade, their exception and, in an exam, their clock.
@NullMarked
record LearnerTableRow(
        Member member,
        BookLine line,
        Optional<Allowance> allowance,
        Optional<ExamStatus.Learner> exam,
        boolean examPaused) {

    PersonId id() {
        return line.learner();
    }

    boolean isPaused() {
        return exam.filter(ExamStatus.Learner::paused).isPresent();
    }

    boolean isSitting() {
        return exam.filter(one -> one.progress() == ExamStatus.Progress.IN_PROGRESS)
                .isPresent();
    }

    /// Returns whether a pause would stop an attempt or prevent one.
    boolean canPause() {
        return isSitting() || exam.filter(ExamStatus.Learner::canStart).isPresent();
    }

    int extraPercent() {
        return exam.map(ExamStatus.Learner::extraPercent).orElse(0);
    }

    Optional<Instant> makeUpCloses() {
        return exam.flatMap(ExamStatus.Learner::makeUpCloses);
    }

    /// Returns what is shown below the status, such as `paused, 12 min left`.
    String statusDetail() {
        List<String> parts = new ArrayList<>(line.notes());
        if (line.waits() && line.waiting().signum() > 0) {
            parts.add(Count.points(line.waiting()) + " pts pending");
        }
        if (exam.filter(ExamStatus.Learner::retaking).isPresent()) {
            parts.add("another sitting in progress");
        }
        if (isPaused() || (examPaused && isSitting())) {
            parts.add("paused");
        }
        exam.ifPresent(one -> {
            if (one.progress() == ExamStatus.Progress.TIME_UP) {
                parts.add("time is up");
            } else {
                one.remaining().ifPresent(time -> parts.add(GivenWords.exactTime(time) + " left"));
            }
        });
        return String.join(", ", parts);
    }

    String reviewFlag() {
        return line.notChecked() ? "Needs review: health not checked" : line.needsLook() ? "Needs review" : "";
    }

    String describeExceptions() {
        List<String> parts = new ArrayList<>();
        allowance.map(ExceptionWords::of).ifPresent(parts::add);
        if (extraPercent() > 0) {
            parts.add("time limit +" + extraPercent() + "%");
        }
        makeUpCloses()
                .ifPresent(closes ->
                        parts.add("make-up until " + LocalTimes.ofBrowser().inFull(closes)));
        return String.join(", ", parts);
    }

    /// Returns the label of the button that pauses or resumes the exam; empty if there is none.
    String pauseVerb() {
        return isPaused() ? "Resume" : canPause() ? "Pause" : "";
    }
}
