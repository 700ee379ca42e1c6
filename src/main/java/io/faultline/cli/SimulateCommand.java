package io.faultline.cli;

import io.faultline.blueprint.Script;
import io.faultline.kernel.SimTime;
import io.faultline.rehearsal.Rehearsal;
import io.faultline.rehearsal.json.Outcomes;
import io.faultline.rehearsal.json.RunJson;
import io.faultline.rehearsal.progress.ProgressReporter;
import io.faultline.rehearsal.progress.RunProgress;
import io.faultline.source.Quantity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// Runs a script on a fabric and prints what happens, one JSON line an event, and the final state. With many seeds it
/// prints how often each end comes.
@Command(
        name = "simulate",
        description = "Run a script in a simulated environment and print one line of JSON per event.",
        mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "FILE",
            description = "YAML file with a blueprint and a script; see labs/blueprints/README.md")
    private Path file = Path.of("");

    @Option(
            names = "--seed",
            paramLabel = "N",
            converter = Number.class,
            description = "random seed; default: the seed in the file")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            converter = Seeds.Converter.class,
            description = "run once with each seed and print how often each outcome occurs")
    private Optional<Seeds> seeds = Optional.empty();

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = Length.class,
            description = "stop at this simulated time instead of the script's end time, such as 90s or 10m")
    private Optional<Duration> until = Optional.empty();

    @Override
    public Integer call() {
        return Answers.orProblems(() -> {
            Script read = Script.read(file);
            read.blueprint().warnings().forEach(Answers::warn);
            Script script = read.with(
                    seed.orElse(read.seed()), until.map(SimTime.ZERO::plus).or(read::until));
            ProgressReporter reporter = new ProgressReporter(script, System::nanoTime, System.err::println);
            if (seeds.isPresent()) {
                Seeds range = seeds.get();
                RunProgress progress = reporter.ofSeeds(range.first(), range.last());
                Answers.print(Outcomes.of(script, range.first(), range.last(), progress).stream()
                        .map(Outcomes.Outcome::json));
            } else {
                // A line that nobody can understand shows when its turn comes, and nothing may be printed before it.
                Rehearsal.validate(script, reporter.of("checking the script"));
                RunProgress progress = reporter.of("simulating");
                Answers.print(out -> out.accept(
                        RunJson.end(Rehearsal.run(script, entry -> out.accept(RunJson.of(entry)), progress))));
            }
        });
    }

    /// `17`.
    static final class Number implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return Long.valueOf(text);
            } catch (NumberFormatException refused) {
                throw new TypeConversionException(
                        "'" + text + "' is not a whole number.\nUse a value such as --seed 17.");
            }
        }
    }

    /// `90s`, `10m`.
    static final class Length implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            try {
                return Quantity.duration(text);
            } catch (IllegalArgumentException refused) {
                throw new TypeConversionException(refused.getMessage() + "\nUse a duration such as 10m.");
            }
        }
    }
}
