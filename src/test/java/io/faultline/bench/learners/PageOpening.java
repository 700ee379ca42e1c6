package io.faultline.bench.learners;

import io.faultline.journeys.FaultlineServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/// Measures what it costs an otherwise idle server to load the lab page of a learner who is signed in.
public final class PageOpening {
    private static final int LOADS = 200;

    private PageOpening() {}

    /// Returns the server's CPU time per load in milliseconds, after as many loads to warm up.
    public static double cpuMillis(FaultlineServer server) throws IOException, InterruptedException {
        Browser browser = Learner.joinClass(URI.create(server.url()), server.classCode(), "Reloading learner");
        var footprint = new Footprint(server.process());
        load(browser);
        Duration before = footprint.processorTime();
        load(browser);
        return footprint.processorTime().minus(before).toMillis() / (double) LOADS;
    }

    private static void load(Browser browser) throws IOException, InterruptedException {
        for (int i = 0; i < LOADS; i++) {
            new LabPage(browser, "", "lab=" + Lesson.LAB).close();
        }
    }
}
