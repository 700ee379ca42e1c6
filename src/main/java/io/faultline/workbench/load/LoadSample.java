package io.faultline.workbench.load;

import java.time.Duration;

/// The load of the server during one second.
///
/// @param pages open lab pages, including those of exams
/// @param exam whether a learner has an assigned exam open
/// @param lag the mean time for which attempts or page updates waited for a thread
/// @param heapShare the share of the heap in use after a garbage collection, from 0 to 1
/// @param cpuShare the share of the processors that this process used, from 0 to 1
public record LoadSample(int pages, boolean exam, Duration lag, double heapShare, double cpuShare) {}
