package io.faultline;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import ch.qos.logback.core.spi.FilterReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LogLimiterTest {
    private static final ThrowableProxy FAILURE = new ThrowableProxy(new IOException("No space left on device"));

    private final List<Long> dropped = new ArrayList<>();
    private final LogLimiter limiter = new LogLimiter((_, count) -> dropped.add(count));

    @Test
    void aFailureTenTimesASecondForAnHourWritesOneMessageAMinute() {
        limiter.started();
        long written = LongStream.rangeClosed(0, 36_005)
                .filter(tenth -> passes("journal", Level.ERROR, tenth * 100))
                .count();

        assertThat(written).isEqualTo(LogLimiter.BURST + 60);
        assertThat(dropped).hasSize(60).allMatch(count -> count > 500);
        assertThat(passes("other", Level.ERROR, 3_600_500)).isTrue();
        assertThat(passes("journal", Level.INFO, 3_600_500)).isTrue();
    }

    @Test
    void stackTracesAreHeldBackUntilTheStartHasSucceeded() {
        var written = new ListAppender<ILoggingEvent>();
        written.start();
        var logger = (Logger) LoggerFactory.getLogger("tomcat");
        logger.setAdditive(false);
        logger.addAppender(written);
        assertThat(passes("tomcat", Level.ERROR, 0)).isFalse();
        assertThat(written.list).isEmpty();

        limiter.started();

        logger.detachAppender(written);
        assertThat(written.list).extracting(ILoggingEvent::getThrowableProxy).containsExactly(FAILURE);
        assertThat(passes("tomcat", Level.ERROR, 0)).isTrue();
    }

    private boolean passes(String logger, Level level, long millis) {
        var event = new LoggingEvent();
        event.setLoggerContext((LoggerContext) LoggerFactory.getILoggerFactory());
        event.setLoggerName(logger);
        event.setLevel(level);
        event.setTimeStamp(millis);
        event.setThrowableProxy(FAILURE);
        return limiter.decide(event) != FilterReply.DENY;
    }
}
