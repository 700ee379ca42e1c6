package io.faultline.bench.learners;

import io.faultline.advisor.format.ScenarioReader;
import io.faultline.course.classes.CourseClass;
import io.faultline.journeys.FaultlineServer;
import io.faultline.planning.workshop.link.ScenarioLink;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Visitors who want a lab or a large assessment during an exam. They retry when the busy page would.
@NullMarked
public final class PageFlood implements AutoCloseable {
    /// One in so many follows the join link of their class. The others open the start page.
    private static final int JOIN_LINK_EVERY = 4;

    private final URI server;
    private final int pages;
    private final List<String> classCodes = new ArrayList<>();
    private final ExecutorService visitors = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Typists typists = new Typists();
    private final AtomicInteger labs = new AtomicInteger();
    private final AtomicInteger advisorPages = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();

    /// What was admitted and refused. Failures are unanswered commands, and errors other than the busy page.
    public record Totals(int labs, int advisorPages, int refusals, int failures) {}

    private interface Request {
        void send() throws IOException, InterruptedException;
    }

    public PageFlood(FaultlineServer server, ExamSitting exam, int pages) throws IOException, InterruptedException {
        this.server = URI.create(server.url());
        this.pages = pages;
        while (classCodes.size() * CourseClass.MOST_MEMBERS <= pages) {
            classCodes.add(exam.instructor().createClass());
        }
    }

    /// Lets the learners arrive evenly during the given time. The assessments come first, so that they are admitted.
    public void start(int assessments, Duration arrival) {
        IntStream.range(0, assessments)
                .forEach(number -> visitors.execute(() -> retry(Duration.ZERO, () -> assess(number))));
        IntStream.range(0, pages)
                .forEach(seat -> visitors.execute(() -> {
                    var browser = new Browser(server);
                    if (retry(
                            arrival.multipliedBy(seat).dividedBy(pages),
                            () -> join(browser, seat % JOIN_LINK_EVERY == 0 ? "join" : "", seat))) {
                        retry(Duration.ZERO, () -> {
                            typists.add(
                                    new Learner(browser, "Visitor " + seat, "", "lab=" + Lesson.LAB),
                                    seat,
                                    same -> same);
                            labs.incrementAndGet();
                        });
                    }
                }));
    }

    private void join(Browser browser, String route, int seat) throws IOException, InterruptedException {
        Learner.joinClass(browser, route, classCodes.get(seat / CourseClass.MOST_MEMBERS), "Visitor " + seat);
    }

    /// Each scenario differs, because equal ones share a result.
    private void assess(int number) throws IOException, InterruptedException {
        var page = new Page(new Browser(server), "advisor", _ -> {});
        PushSocket socket = page.listen();
        try {
            page.goTo("advisor", "s=" + ScenarioLink.of(ScenarioReader.read("large.yaml", scenario(4_800 + number))));
            advisorPages.incrementAndGet();
            stopped.await();
            page.leave();
        } finally {
            socket.close();
        }
    }

    private static String scenario(int vms) {
        return """
            format: faultline/scenario/1
            needs: { plannedHostMaintenance: yes, unplannedHostFailure: { rto: 10m }, siteDisaster: { rpo: 15m, rto: 4h } }
            have: { vmCount: %d, vcpus: 6000, vmMemory: 10000GB, vmStorage: 200TB, secondSite: yes, betweenSites: 10Gbit/s }
            target: replace
            """.formatted(vms);
    }

    private boolean retry(Duration firstDelay, Request request) {
        try {
            Duration delay = firstDelay;
            while (!stopped.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    request.send();
                    return true;
                } catch (Browser.BusyException busy) {
                    refusals.incrementAndGet();
                    delay = busy.retryAfter();
                }
            }
        } catch (IOException | InterruptedException | RuntimeException failure) {
            typists.fail(failure);
        }
        return false;
    }

    /// Returns the seconds until one more learner has a lab that answers; infinite after about a minute.
    public double secondsUntilAdmission() throws IOException, InterruptedException, TimeoutException {
        long begin = System.nanoTime();
        var browser = new Browser(server);
        boolean joined = false;
        for (int tries = 0; tries < 60; tries++) {
            try {
                if (!joined) {
                    join(browser, "join", pages);
                    joined = true;
                }
                new Learner(browser, "Visitor " + pages, "", "lab=" + Lesson.LAB).type("Get-VM");
                return (System.nanoTime() - begin) / 1e9;
            } catch (Browser.BusyException busy) {
                Thread.sleep(1_000);
            }
        }
        return Double.POSITIVE_INFINITY;
    }

    public Totals totals() {
        return new Totals(labs.get(), advisorPages.get(), refusals.get(), typists.failures());
    }

    /// Makes all visitors leave.
    @Override
    public void close() {
        stopped.countDown();
        visitors.close();
        typists.close();
    }
}
