package io.faultline;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/// Ends the process after an unhandled `OutOfMemoryError`, so that its supervisor restarts it.
///
/// An error is unhandled if it ends a thread, or if it is logged as the exception of a warning or an error, as Tomcat,
/// Vaadin and the workers do before they continue. Imports and scripts handle theirs and must not log the exception.
/// `-XX:+ExitOnOutOfMemoryError` would end the process for those too.
@NullMarked
final class OutOfMemoryExit extends TurboFilter {
    /// The code that the JVM itself uses for this reason.
    static final int EXIT_CODE = 3;
    private static final int MAX_CAUSES = 20;

    private final Runnable report;
    private final IntConsumer halt;

    /// Creates the filter.
    ///
    /// @param halt must skip the shutdown hooks, which could hang without memory
    OutOfMemoryExit(Runnable report, IntConsumer halt) {
        this.report = report;
        this.halt = halt;
    }

    void install() {
        // The first use of these classes allocates memory, so it must not wait until there is none.
        exitIfOutOfMemory(new IllegalStateException());
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(this);
        Thread.setDefaultUncaughtExceptionHandler(before(Thread.getDefaultUncaughtExceptionHandler()));
    }

    /// Returns a handler that passes other failures on, or logs them if there is no next handler.
    Thread.UncaughtExceptionHandler before(Thread.@Nullable UncaughtExceptionHandler next) {
        return (thread, failure) -> {
            exitIfOutOfMemory(failure);
            if (next != null) {
                next.uncaughtException(thread, failure);
            } else {
                LoggerFactory.getLogger(Application.class).error("A thread ended with an error", failure);
            }
        };
    }

    /// Runs before the logger checks its level or allocates anything.
    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable failure) {
        if (level.isGreaterOrEqual(Level.WARN)) {
            exitIfOutOfMemory(failure);
            if (arguments != null
                    && arguments.length > 0
                    && arguments[arguments.length - 1] instanceof Throwable last) {
                exitIfOutOfMemory(last);
            }
        }
        return FilterReply.NEUTRAL;
    }

    private void exitIfOutOfMemory(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) {
                exit();
                return;
            }
            cause = cause.getCause();
        }
    }

    private synchronized void exit() {
        try {

            report.run();
        } finally {
            halt.accept(EXIT_CODE);
        }
    }
}
