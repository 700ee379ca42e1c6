package io.faultline.workbench.model;

import java.util.function.LongConsumer;

/// Passes durations to a metric, if one is attached. Without the management port, none is.
public final class DurationProbe {
    private volatile LongConsumer metric = _ -> {};

    public void attach(LongConsumer nanosConsumer) {
        metric = nanosConsumer;
    }

    public void record(long nanos) {
        metric.accept(nanos);
    }
}
