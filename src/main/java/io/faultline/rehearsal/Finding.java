package io.faultline.rehearsal;

import io.faultline.source.Problem;

/// What the linter holds against a lab.
///
/// @param code stable, as `L021`; lab-lint.md says what each means. What a release did not look for begins with `W`:
///     a lab that passed then is still offered
public record Finding(String code, Problem problem) {

    public boolean isWarning() {
        return code.startsWith("W");
    }

    /// `L021 file:line: message`, then a line that begins with "Maybe" where there is one.
    @Override
    public String toString() {
        return code + " " + problem;
    }
}
