package io.faultline.cli;

import io.faultline.database.DataFolder;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.upkeep.PostgresUpkeep;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "move-to-postgresql",
        description = {
            "Copy all data from the data folder to PostgreSQL, and verify the copy.",
            "Stop the server first. The data folder is not changed."
        },
        mixinStandardHelpOptions = true)
final class MoveToPostgresqlCommand implements Callable<Integer> {

    @Mixin
    private DataOption data = new DataOption();

    @Mixin
    private DatabaseOption database = new DatabaseOption();

    @Option(names = "--replace", description = "if the database has data, save it as a backup file and replace it")
    private boolean replace;

    @Mixin
    private SaveReplacedOption replaced = new SaveReplacedOption();

    @Override
    public Integer call() {
        return StorageOptions.printWithoutLog(() -> {
            var target = database.settings()
                    .orElseThrow(() -> ProblemException.of(Problem.at("--database", 0, "", "No database is specified.")
                            .maybe("Add an option such as --database postgresql://db.example.org/faultline.")));
            return new PostgresUpkeep(target, replaced.folder(), System.out::println)
                    .moveFrom(new DataFolder(data.path()), replace);
        });
    }
}
