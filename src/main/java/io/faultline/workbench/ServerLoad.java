package io.faultline.workbench;

import io.faultline.coordination.JobScheduler;
import io.faultline.coordination.gate.LoadSignal;
import io.faultline.coordination.gate.WorkGate;
import io.faultline.workbench.live.LiveAttempt;
import io.faultline.workbench.live.Presence;
import io.faultline.workbench.live.Surroundings;
import io.faultline.workbench.load.JvmLoad;
import io.faultline.workbench.load.LoadSample;
import io.faultline.workbench.load.ServerCapacity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import org.springframework.stereotype.Component;

/// Measures the load every second, and is the load signal of the [WorkGate].
@Component
public final class ServerLoad implements LoadSignal, MeterBinder {
    /// Above this share of the processors, long work would delay the commands of an exam.
    private static final double CPU_SHARE_IN_EXAM = 0.3;
    private static final int FEW_PAGES = 50;

    private final ServerCapacity capacity = new ServerCapacity(
            Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
    private final JvmLoad jvm = new JvmLoad();
    private final OpenAttempts attempts;
    private final Surroundings around;
    private volatile LoadSample latest = new LoadSample(0, false, Duration.ZERO, 0, 0);

    ServerLoad(OpenAttempts attempts, Surroundings around, WorkGate gate, JobScheduler scheduler) {
        this.attempts = attempts;
        this.around = around;
        gate.setLoadSignal(this);
        scheduler.repeat("ServerLoad", Duration.ZERO, Duration.ofSeconds(1), this::measure);
    }

    private void measure() {
        int pages = 0;
        boolean exam = false;
        for (LiveAttempt attempt : attempts.all()) {
            Presence presence = attempt.presence();
            pages += presence.pages();
            exam |= presence.isExam() && presence.isOwnerThere();
        }
        latest = jvm.sample(pages, exam, around.overload().takeMeanLag());
        capacity.update(latest);
    }

    @Override
    public boolean isOverloaded() {
        return capacity.isOverloaded();
    }

    @Override
    public boolean isLagging() {
        LoadSample sample = latest;
        return around.overload().isOn(around.wall().nanos())
                || (sample.exam() && sample.pages() > FEW_PAGES && sample.cpuShare() > CPU_SHARE_IN_EXAM);
    }

    @Override
    public boolean isNearOverload() {
        return capacity.isNearOverload();
    }

    public boolean isExamRunning() {
        return latest.exam();
    }

    /// Counts a visitor with new work, or returns false if they arrive too fast for a running exam.
    public boolean tryAdmitVisitor() {
        return capacity.tryAdmitVisitor();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("faultline.pages.open", () -> latest.pages())
                .description("Open lab pages")
                .register(registry);
        Gauge.builder("faultline.pages.limit", capacity::pageLimit)
                .description("Open lab pages at which new work is refused")
                .register(registry);
    }
}
