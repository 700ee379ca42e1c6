package io.faultline.bench;

import io.faultline.database.DataFolder;
import io.faultline.database.PowerCuts;
import io.faultline.workbench.KilledBench;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// `kill -9` under load, again and again: a process of its own works on a journal and prints each line that was
/// acknowledged; it is killed at some moment; then every printed line is looked up, and every attempt is replayed.
/// `./faultline bench kill` does it 100 times.
public final class KillBench {
    private static final int KILLS = 100;

    private KillBench() {}

    /// What came of it.
    public record Result(int kills, long acknowledged, List<String> lost) {}

    /// @param args number of kills; or `--cuts` and their number; or, in the process that is killed, `work` and the
    ///     folder
    public static void main(String[] args) throws Exception {
        if (args.length == 2 && args[0].equals("work")) {
            KilledBench.work(new DataFolder(Path.of(args[1])).url());
            return;
        }
        if (args.length > 0 && args[0].equals("--cuts")) {
            cuts(Options.of(args));
            return;
        }
        Result result = run(args.length == 0 ? KILLS : Integer.parseInt(args[0]));
        System.out.printf(
                "%d kills, %d acknowledged lines, %d lost%n", result.kills, result.acknowledged, result.lost.size());
        result.lost.forEach(System.out::println);
        if (!result.lost.isEmpty()) {
            System.exit(1);
        }
    }

    /// Power cuts on a simulated disk, twenty a day.
    private static void cuts(Options options) throws Exception {
        int wanted = options.number("--cuts", 1_000);
        int first = options.number("--from", 1);
        int cuts = 0;
        long compared = 0;
        List<String> lost = new ArrayList<>();
        for (int seed = first; cuts < wanted; seed++) {
            Path folder = Files.createTempDirectory("faultline-cuts");
            PowerCuts.Result day = PowerCuts.of(seed, Math.min(20, wanted - cuts), folder);
            delete(folder);
            cuts += day.cuts();
            compared += day.compared();
            lost.addAll(day.lost());
        }
        System.out.printf("%d power cuts, %d rows compared, %d lost%n", cuts, compared, lost.size());
        lost.forEach(System.out::println);
        System.exit(lost.isEmpty() ? 0 : 1);
    }

    public static Result run(int kills) throws IOException, InterruptedException {
        Random random = new Random(9);
        long acknowledged = 0;
        List<String> lost = new ArrayList<>();
        for (int kill = 0; kill < kills; kill++) {
            Path folder = Files.createTempDirectory("faultline-kill");
            try {
                DataFolder data = new DataFolder(folder);
                List<String> lines = killed(data, 100 + random.nextInt(700), random.nextInt(20));
                acknowledged += lines.size();
                lost.addAll(KilledBench.lost(data.url(), lines));
            } finally {
                delete(folder);
            }
            if ((kill + 1) % 10 == 0) {
                System.out.printf("%d of %d kills%n", kill + 1, kills);
            }
        }
        return new Result(kills, acknowledged, List.copyOf(lost));
    }

    /// Starts the process, and kills it so many milliseconds after so many lines.
    private static List<String> killed(DataFolder data, int after, int millis)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        KillBench.class.getName(),
                        "work",
                        data.path().toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader out = process.inputReader()) {
            for (String line = out.readLine(); !"ready".equals(line); line = out.readLine()) {
                if (line == null) {
                    throw new IllegalStateException("The process ended by itself before it was ready.");
                }
            }
            readUntilItDies(out, line -> {
                lines.add(line);
                if (lines.size() == after) {
                    Thread.startVirtualThread(() -> {
                        pause(millis);
                        process.destroyForcibly();
                    });
                }
            });
        }
        process.waitFor();
        return lines;
    }

    /// A last line that was cut off names a line of before, or nothing.
    private static void readUntilItDies(BufferedReader out, Consumer<String> acknowledged) {
        try {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.matches("\\d+ \\d+")) {
                    acknowledged.accept(line);
                }
            }
        } catch (IOException streamClosedByTheKill) {
            return;
        }
    }

    private static void pause(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
