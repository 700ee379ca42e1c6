package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Opens new attempts of a lab, each as a new learner, and keeps their pages open.
@NullMarked
public final class FreshOpening implements AutoCloseable {
    private final FaultlineServer server;
    private final Footprint footprint;
    private final List<LabPage> pages = new ArrayList<>();
    private int learners;

    /// The mean cost of one opening.
    ///
    /// @param millis from the first request until the page with its console has arrived
    /// @param heapBytes of the page and its attempt
    public record Cost(double millis, double cpuMillis, double heapBytes) {}

    public FreshOpening(FaultlineServer server) {
        this.server = server;
        this.footprint = new Footprint(server.process());
    }

    public Cost measure(String lab, int count) throws IOException, InterruptedException {
        List<Browser> browsers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            browsers.add(Learner.joinClass(URI.create(server.url()), server.classCode(), "Learner " + ++learners));
        }
        long heap = footprint.heapBytes();
        Duration cpu = footprint.processorTime();
        long start = System.nanoTime();
        for (Browser browser : browsers) {
            pages.add(new LabPage(browser, "", "lab=" + lab));
        }
        double millis = (System.nanoTime() - start) / 1e6;
        double cpuMillis = footprint.processorTime().minus(cpu).toNanos() / 1e6;
        return new Cost(millis / count, cpuMillis / count, (footprint.heapBytes() - heap) / (double) count);
    }

    @Override
    public void close() throws IOException {
        try {
            for (LabPage page : pages) {
                page.close();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
