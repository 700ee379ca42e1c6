package io.faultline.ui.admission;

import java.util.Set;
import java.util.stream.Stream;

/// What an address is for, as far as admission is concerned.
enum PageType {
    /// Whoever opens it may turn out to have an exam.
    SIGN_IN,
    /// The join page with the code of a class that has an exam.
    EXAM_JOIN_LINK,
    /// The join page with any other class code.
    JOIN_LINK,
    /// The start page, which leads both to exams and to practice.
    START,
    /// A link that starts a lab or a sandbox.
    PRACTICE,
    /// An attempt that exists, its assignment or its result.
    ATTEMPT,
    TEACHING,
    OTHER;

    /// Returns the type of a path without its leading slash.
    static PageType of(String path, Set<String> parameters) {
        return switch (path.split("/", 2)[0]) {
            case "sign-in", "join", "change-password", "profile" -> SIGN_IN;
            case "", "." -> Stream.of("lab", "free", "intro").anyMatch(parameters::contains) ? PRACTICE : START;
            case "bench", "assignment", "result", "tries" -> ATTEMPT;
            case "teach" -> TEACHING;
            default -> OTHER;
        };
    }

    /// Returns whether a whole class opens such pages at once. Other pages can wait for long work, so they take no
    /// slot.
    boolean needsSlot() {
        return this != TEACHING && this != OTHER;
    }
}
