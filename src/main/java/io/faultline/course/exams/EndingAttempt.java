package io.faultline.course.exams;

import java.time.Duration;
import java.util.Optional;

/// A running attempt that a change would end, at once or within minutes.
///
/// @param before the time that is left now; empty without a deadline
/// @param after the time that would be left; zero if the attempt would end at once
public record EndingAttempt(String learner, String assignment, Optional<Duration> before, Duration after) {}
