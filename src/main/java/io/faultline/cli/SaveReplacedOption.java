package io.faultline.cli;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/// `--save-replaced`, the folder in which the data in PostgreSQL is saved before a command replaces it.
final class SaveReplacedOption {
    static final String NAME = "--save-replaced";

    @Option(
            names = NAME,
            paramLabel = "DIR",
            description = "folder for a backup of the PostgreSQL data that is replaced; default: the current folder")
    private Path folder = Path.of("");

    Path folder() {
        return folder;
    }
}
