package io.faultline.lti.grades;

/// How far a grade is on its way to the platform.
///
/// ```
/// PENDING ─ accepted ─▶ SENT ─ grade or column changes ─▶ PENDING
/// PENDING ─ rejected, or too many failures ─▶ FAILED ─ retried, or grade or column changes ─▶ PENDING
/// PENDING, SENT ─ platform has another grade ─▶ KEPT ─ retried, or grade changes ─▶ PENDING
/// PENDING, FAILED, KEPT ─ no longer released ─▶ WITHHELD ─ released again ─▶ PENDING
/// ```
public enum ScoreState {
    FAILED,
    KEPT,
    PENDING,
    SENT,
    WITHHELD
}
