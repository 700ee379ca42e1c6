package io.faultline.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Restore the data from a backup. The current data is kept, not deleted.",
            "On H2, a running server restarts with the restored data. On PostgreSQL, stop all servers first."
        },
        mixinStandardHelpOptions = true)
final class RestoreCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "a file created by the backup command, or a copy of faultline.mv.db")
    private Path file = Path.of("");

    @Mixin
    private StorageOptions storage = new StorageOptions();

    @Mixin
    private SaveReplacedOption replaced = new SaveReplacedOption();

    @Override
    public Integer call() {
        return storage.run(replaced.folder(), upkeep -> upkeep.restore(file));
    }
}
