package io.faultline.lti;

/// How far a grade is on its way to the platform.
///
/// ```
/// PENDING ─ accepted ─▶ SENT ─ grade or column changes ─▶ PENDING
/// PENDING ─ rejected, or too many failures ─▶ FAILED ─ retried, or grade or column changes ─▶ PENDING
/// PENDING, FAILED ─ no longer released ─▶ WITHHELD ─ released again ─▶ PENDING
/// ```
public enum ScoreState {
    FAILED,
    PENDING,
    SENT,
    WITHHELD
}
