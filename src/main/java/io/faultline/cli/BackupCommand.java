package io.faultline.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = "Back up all data to one file. The server can be running or stopped.",
        mixinStandardHelpOptions = true)
final class BackupCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "FILE",
            description = "backup file to create; an existing backup with this name is replaced")
    private Path file = Path.of("");

    @Mixin
    private StorageOptions storage = new StorageOptions();

    @Override
    public Integer call() {
        return storage.run(upkeep -> upkeep.backup(file));
    }
}
