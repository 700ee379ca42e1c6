package io.faultline.cli.demo;

import io.faultline.database.DemoFolder;
import io.faultline.source.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/// The server process of `./faultline dev`: a demo whose data survives a restart.
public final class DevServer {
    private DevServer() {}

    /// Serves until standard input ends, so that the server never outlives the launcher.
    ///
    /// @param args the port, the folder of the sample data and the source folder of the style sheets
    public static void main(String[] args) throws IOException {
        // A server would otherwise start without a lab that has an error.
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            if (failure instanceof ProblemException) {
                System.err.println(failure.getMessage());
                Runtime.getRuntime().halt(2);
            }
            LoggerFactory.getLogger(DevServer.class).error("A thread has failed.", failure);
        });
        try {
            DemoServer.serve(
                    DemoFolder.reopen(Path.of(args[1])),
                    Integer.parseInt(args[0]),
                    List.of(new SourceStyleSheetFilter(Path.of(args[2]))));
        } catch (RuntimeException | LinkageError failure) {
            Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
            if (cause instanceof ProblemException) {
                System.err.println(cause.getMessage());
            } else {
                System.err.println("The server did not start: " + cause);
                Stream.of(cause.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("io.faultline."))
                        .findFirst()
                        .ifPresent(frame -> System.err.println("Thrown in " + frame));
            }
            System.exit(2);
        }
        System.in.transferTo(OutputStream.nullOutputStream());
        System.exit(0);
    }
}
