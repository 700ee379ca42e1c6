package io.faultline.cli;

import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/// `--data`, the folder of the H2 database.
final class DataOption {

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "folder for accounts and attempts; default: .data next to the start script")
    private Path data = Path.of(System.getProperty("faultline.home", ""), ".data");

    /// @throws ProblemException if a file has that name
    Path path() {
        if (Files.exists(data) && !Files.isDirectory(data)) {
            throw ProblemException.of(Problem.at("--data", 0, "", "'" + data + "' is a file, not a folder.")
                    .maybe("Specify the folder that contains it."));
        }
        return data;
    }
}
