package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The jar of this or of another checkout.
public record PackagedProgram(Path jar) {
    /// Returns the program of this checkout.
    public static PackagedProgram current() {
        return new PackagedProgram(Path.of(System.getProperty("faultline.jar", "target/faultline.jar")));
    }

    /// Starts a server and waits until it answers.
    ///
    /// @param options of the command `run`
    public FaultlineServer run(List<String> jvmOptions, List<String> options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(List.of("-jar", jar.toString(), "run"));
        command.addAll(options);
        return FaultlineServer.started(new ProcessBuilder(command));
    }
}
