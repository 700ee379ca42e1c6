package io.faultline.bench;

import io.faultline.bench.learners.FreshOpening;
import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.springframework.util.FileSystemUtils;

/// Compares opening a new incident with opening a new attempt of a lab, on a real server over Vaadin's protocol.
@NullMarked
final class IncidentBench {
    private static final List<String> LABS =
            List.of("patch-a-host-without-downtime", "incidents-all-standard", "incidents-all-hard");
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 5;

    private IncidentBench() {}

    static void run(Options options) throws IOException, InterruptedException {
        int pages = Math.clamp(options.number("--pages", 20), 1, 40);
        List<List<FreshOpening.Cost>> rounds = new ArrayList<>();
        Path data = Files.createTempDirectory("faultline-incidents");
        try (FaultlineServer server = FaultlineServer.with(LearnersBench.SERVER, data);
                var opening = new FreshOpening(server)) {
            for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
                List<FreshOpening.Cost> costs = new ArrayList<>();
                for (String lab : LABS) {
                    costs.add(opening.measure(lab, pages));
                }
                rounds.add(costs);
            }
        } finally {
            FileSystemUtils.deleteRecursively(data);
        }
        report(rounds.subList(WARM_UP_ROUNDS, rounds.size()));
    }

    private static void report(List<List<FreshOpening.Cost>> rounds) {
        var table = new Table("opening a new attempt", "ms", "server CPU, ms", "heap, KiB");
        List<FreshOpening.Cost> medians = IntStream.range(0, LABS.size())
                .mapToObj(lab -> new FreshOpening.Cost(
                        median(rounds, lab, FreshOpening.Cost::millis),
                        median(rounds, lab, FreshOpening.Cost::cpuMillis),
                        median(rounds, lab, FreshOpening.Cost::heapBytes)))
                .toList();
        for (int lab = 0; lab < LABS.size(); lab++) {
            FreshOpening.Cost cost = medians.get(lab);
            table.row(LABS.get(lab), cost.millis(), cost.cpuMillis(), cost.heapBytes() / 1024);
        }
        table.print();
        for (int lab = 1; lab < LABS.size(); lab++) {
            Goal.atMost(
                    LABS.get(lab) + ": time of opening, to a lab",
                    medians.get(lab).millis() / medians.getFirst().millis(),
                    2);
            Goal.atMost(
                    LABS.get(lab) + ": heap of page and attempt, MiB",
                    medians.get(lab).heapBytes() / (1 << 20),
                    1);
        }
    }

    private static double median(
            List<List<FreshOpening.Cost>> rounds, int lab, ToDoubleFunction<FreshOpening.Cost> figure) {
        return rounds.stream()
                .map(round -> round.get(lab))
                .mapToDouble(figure)
                .sorted()
                .toArray()[rounds.size() / 2];
    }
}
