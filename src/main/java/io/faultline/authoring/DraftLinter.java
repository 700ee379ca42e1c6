package io.faultline.authoring;

import java.util.Map;
import java.util.function.IntConsumer;

/// Runs the checks of drafts away from the threads that serve requests.
interface DraftLinter {
    /// Runs a task on the one thread of a kind of check.
    void execute(CheckKind kind, Runnable task);

    /// Checks the files of a draft, from such a task. An exception that `progress` throws cancels the check.
    LintReport check(CheckKind kind, Map<String, String> files, IntConsumer progress);
}
