package io.faultline.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = {
            "Bring back the data of a backup; a running server starts anew with them.",
            "What is there now is put aside, and not deleted."
        },
        mixinStandardHelpOptions = true)
final class RestoreCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "what the backup command wrote, or a copy of a faultline.mv.db")
    private Path file = Path.of("");

    @Mixin
    private DataOption data = new DataOption();

    @Override
    public Integer call() {
        return data.ask(upkeep -> upkeep.restore(file));
    }
}
