package io.faultline.fabric.vm;

import io.faultline.kernel.SimTime;

/// The general settings of a VM.
///
/// @param processors the number of virtual processors
/// @param generation 1 or 2
public record VmSettings(
        int processors, int generation, SimTime created, String notes, StartAction startAction, StopAction stopAction) {
    public static final VmSettings DEFAULT = new VmSettings(1, 2, SimTime.ZERO, "");

    /// Creates settings with the default automatic actions of Hyper-V.
    public VmSettings(int processors, int generation, SimTime created, String notes) {
        this(processors, generation, created, notes, StartAction.START_IF_RUNNING, StopAction.SAVE);
    }

    public VmSettings withActions(StartAction start, StopAction stop) {
        return new VmSettings(processors, generation, created, notes, start, stop);
    }

    public VmSettings withProcessors(int count) {
        return new VmSettings(count, generation, created, notes, startAction, stopAction);
    }

    public VmSettings withNotes(String text) {
        return new VmSettings(processors, generation, created, text, startAction, stopAction);
    }
}
