package io.faultline;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.slf4j.LoggerFactory;

/// Keeps the log small when a failure repeats, so that the log cannot fill the disk.
///
/// Each logger may write [#BURST] warnings or errors at once, and then one per [#INTERVAL]. During the start,
/// failures with a stack trace are dropped, because the `run` command reports a failed start itself.
final class LogLimiter extends Filter<ILoggingEvent> {
    static final int BURST = 20;
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /// The messages that a logger may still write, as of a time in milliseconds.
    private record Allowance(double messages, long time, long dropped) {}

    private final Map<String, Allowance> byLogger = new HashMap<>();
    private final BiConsumer<String, Long> droppedMessages;
    private volatile boolean starting = true;

    /// Creates a filter.
    ///
    /// @param droppedMessages receives the name of a logger and the number of its dropped messages
    LogLimiter(BiConsumer<String, Long> droppedMessages) {
        this.droppedMessages = droppedMessages;
    }

    /// Adds this filter to the appenders that Spring Boot has configured.
    void install() {
        var context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().forEachRemaining(appender -> {
            appender.clearAllFilters();
            appender.addFilter(this);
        });
    }

    void started() {
        starting = false;
    }

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        if (starting
                && (event.getThrowableProxy() != null || event.getLoggerName().startsWith("org.springframework."))) {
            return FilterReply.DENY;
        }
        long now = event.getTimeStamp();
        Allowance before = byLogger.getOrDefault(event.getLoggerName(), new Allowance(BURST, now, 0));
        double messages =
                Math.min(BURST, before.messages() + Math.max(0, now - before.time()) / (double) INTERVAL.toMillis());
        if (messages < 1) {
            byLogger.put(event.getLoggerName(), new Allowance(messages, now, before.dropped() + 1));
            return FilterReply.DENY;
        }
        byLogger.put(event.getLoggerName(), new Allowance(messages - 1, now, 0));
        if (before.dropped() > 0) {
            droppedMessages.accept(event.getLoggerName(), before.dropped());
        }
        return FilterReply.NEUTRAL;
    }
}
