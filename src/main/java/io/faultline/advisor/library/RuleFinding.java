package io.faultline.advisor.library;

import io.faultline.source.Problem;

/// Something that is wrong with a rule, by a code that `src/docs/rule-reference.md` explains.
///
/// @param warning whether the library is sound in spite of it
public record RuleFinding(String code, Problem problem, boolean warning) {

    public RuleFinding(String code, Problem problem) {
        this(code, problem, false);
    }

    @Override
    public String toString() {
        return code + (warning ? " warning " : " ") + problem;
    }
}
