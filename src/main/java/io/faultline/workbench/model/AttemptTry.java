package io.faultline.workbench.model;

import io.faultline.kernel.SimTime;

/// One try of an attempt. The last one is current: it alone can be changed, and it is the one that is graded.
///
/// @param number     1 for the first try
/// @param source     the number of the try that it was branched from; 0 for the first
/// @param branchedAt the simulated time up to which it shares that try's history
public record AttemptTry(AttemptId id, int number, int source, SimTime branchedAt) {}
