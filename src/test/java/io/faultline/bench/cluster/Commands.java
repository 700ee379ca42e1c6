package io.faultline.bench.cluster;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;

/// Runs short programs.
final class Commands {
    private Commands() {}

    /// Runs the program to its end, and throws with its output if it fails.
    static void run(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(command.getFirst() + " failed: " + output);
        }
    }
}
