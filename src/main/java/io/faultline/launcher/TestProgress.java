package io.faultline.launcher;

import java.time.Duration;
import java.util.regex.Pattern;

/// Turns Maven's output during the tests into a line of progress every 20 seconds, and names a failed class at once.
final class TestProgress {

    private static final Pattern CLASS_RESULT =
            Pattern.compile("Tests run: (\\d+),.* -- in (?:io\\.faultline\\.)?(.+)");
    private static final Duration INTERVAL = Duration.ofSeconds(20);

    private final Progress progress;
    private long printed = System.nanoTime();
    private int classes;
    private int tests;

    TestProgress(Progress progress) {
        this.progress = progress;
    }

    void report(String line) {
        var result = CLASS_RESULT.matcher(line);
        if (result.find()) {
            classes++;
            tests += Integer.parseInt(result.group(1));
            if (line.contains("<<<")) {
                progress.phase("  Failure in " + result.group(2));
            } else if (System.nanoTime() - printed >= INTERVAL.toNanos()) {
                printed = System.nanoTime();
                progress.phase(
                        "  " + tests + " tests in " + classes + " classes so far; the latest is " + result.group(2));
            }
        }
    }
}
