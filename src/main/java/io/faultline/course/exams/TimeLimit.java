package io.faultline.course.exams;

import java.time.Duration;

/// One learner's time for an attempt.
record TimeLimit(int minutes, int extraPercent) {

    Duration extra() {
        return Duration.ofSeconds(minutes * 60L * extraPercent / 100);
    }

    Duration total() {
        return extra().plusMinutes(minutes);
    }
}
