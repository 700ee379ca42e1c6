package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.vaadin.flow.server.ErrorEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.catalina.connector.ClientAbortException;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FaultsTest {

    @Test
    void aClientDisconnectIsNotAnErrorButAnotherBrokenPipeIs() {
        var brokenPipe = new IOException("Broken pipe");

        assertThat(errorsLogged(new ClientAbortException(brokenPipe))).isZero();
        assertThat(errorsLogged(new UncheckedIOException(new ClientAbortException(brokenPipe))))
                .isZero();
        assertThat(errorsLogged(brokenPipe)).isOne();
    }

    private static long errorsLogged(Throwable fault) {
        var logger = (Logger) LoggerFactory.getLogger(Faults.class);
        var events = new ListAppender<ILoggingEvent>();
        events.start();
        logger.addAppender(events);
        logger.setAdditive(false);
        try {
            new Faults().error(new ErrorEvent(fault));
        } finally {
            logger.setAdditive(true);
            logger.detachAppender(events);
        }
        return events.list.stream()
                .filter(event -> event.getLevel().equals(Level.ERROR))
                .filter(event ->
                        event.getThreadName().equals(Thread.currentThread().getName()))
                .count();
    }
}
