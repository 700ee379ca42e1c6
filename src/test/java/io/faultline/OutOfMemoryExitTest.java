package io.faultline;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

@NullMarked
class OutOfMemoryExitTest {
    private final List<Integer> exits = new ArrayList<>();
    private final OutOfMemoryExit exit = new OutOfMemoryExit(() -> {}, exits::add);
    private final OutOfMemoryError error = new OutOfMemoryError("Java heap space");

    private Logger logger() {
        var context = new LoggerContext();
        context.addTurboFilter(exit);
        return context.getLogger("worker");
    }

    @Test
    void anErrorThatAWorkerOnlyLogsEndsTheProcess() {
        logger().error("A task failed", error);
        logger().warn("Attempt {} failed", 7, new CompletionException(error));
        assertThat(exits).containsExactly(3, 3);
    }

    @Test
    void handledErrorsAndOtherFailuresDoNot() {
        logger().error("An inventory could not be read: {}", error.getClass().getName());
        logger().debug("A script was stopped", error);
        logger().error("A task failed", new StackOverflowError());
        assertThat(exits).isEmpty();
    }

    @Test
    void ofTheFailuresThatEndAThreadOnlyOutOfMemoryEndsTheProcess() {
        List<Throwable> passedOn = new ArrayList<>();
        var handler = exit.before((_, failure) -> passedOn.add(failure));
        handler.uncaughtException(Thread.currentThread(), new IllegalStateException());
        assertThat(passedOn).hasSize(1);
        assertThat(exits).isEmpty();
        handler.uncaughtException(Thread.currentThread(), error);
        assertThat(exits).containsExactly(3);
    }
}
