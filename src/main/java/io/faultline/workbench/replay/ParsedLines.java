package io.faultline.workbench.replay;

import io.faultline.console.JournalCommand;
import org.springframework.util.ConcurrentLruCache;

/// Caches parsed journal lines, because the attempts of a class repeat the same canonical commands.
final class ParsedLines {
    private static final int MAX_LINES = 1_000;
    private static final int MAX_LINE_LENGTH = 300;

    private static final ConcurrentLruCache<String, JournalCommand> CACHE =
            new ConcurrentLruCache<>(MAX_LINES, JournalCommand::parse);

    private ParsedLines() {}

    static JournalCommand get(String line) {
        return line.length() > MAX_LINE_LENGTH ? JournalCommand.parse(line) : CACHE.get(line);
    }
}
