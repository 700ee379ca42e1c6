package io.faultline.planning.whatif.cpu;

import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The entered values after parsing. Omitted ones have the defaults of a design.
///
/// @param processors each recognized one once; both vendors if none was entered
/// @param unreadable the names that are left out
public record ProcessorCase(
        List<HostProcessor> processors,
        boolean processorsEntered,
        List<Problem> unreadable,
        Optional<WindowsVersion> enteredWindows,
        Optional<Boolean> enteredClustered,
        Optional<Boolean> enteredMode) {

    /// Reads the values.
    ///
    /// @throws ProblemException if a choice is invalid, or if names were entered and none is readable
    static ProcessorCase read(WhatIfValues values) {
        values.validateSize();
        List<ProcessorEntry> entries = ProcessorEntry.readAll(values);
        if (entries.size() > ProcessorQuestion.MOST_PROCESSORS) {
            throw ProblemException.of(ProcessorQuestion.PROCESSOR.problem(
                    "",
                    entries.size() + " processors are entered.",
                    "Enter at most " + ProcessorQuestion.MOST_PROCESSORS + ", one for each generation."));
        }
        List<HostProcessor> processors = new ArrayList<>();
        List<Problem> unreadable = new ArrayList<>();
        for (ProcessorEntry entry : entries) {
            entry.processor()
                    .filter(next -> processors.stream().noneMatch(next::isSameAs))
                    .ifPresent(processors::add);
            entry.problem().ifPresent(unreadable::add);
        }
        if (processors.isEmpty() && !unreadable.isEmpty()) {
            throw new ProblemException(unreadable);
        }
        if (entries.isEmpty()) {
            for (CpuVendor vendor : CpuVendor.values()) {
                processors.add(HostProcessor.of(ProcessorName.of(new Processor(vendor, ""))));
            }
        }
        return new ProcessorCase(
                List.copyOf(processors),
                !entries.isEmpty(),
                List.copyOf(unreadable),
                readWindows(values),
                ProcessorQuestion.HOSTS.readChoice(values).map(ProcessorQuestion.CLUSTER::equals),
                ProcessorQuestion.MODE.readChoice(values).map(ProcessorQuestion.ON::equals));
    }

    static Optional<WindowsVersion> readWindows(WhatIfValues values) {
        return ProcessorQuestion.WINDOWS
                .readChoice(values)
                .flatMap(text -> Stream.of(WindowsVersion.values())
                        .filter(version -> version.toString().equals(text))
                        .findFirst());
    }

    public WindowsVersion windows() {
        return enteredWindows.orElse(ProcessorQuestion.DEFAULT_WINDOWS);
    }

    public boolean clustered() {
        return enteredClustered.orElse(true);
    }

    public boolean modeEnabled() {
        return enteredMode.orElse(false);
    }

    /// Returns the vendors in the order in which they were entered.
    List<CpuVendor> vendors() {
        return processors.stream().map(HostProcessor::vendor).distinct().toList();
    }

    List<HostProcessor> processorsOf(CpuVendor vendor) {
        return processors.stream().filter(each -> each.vendor() == vendor).toList();
    }

    /// Returns one sentence with the omitted values and the conditions that cannot be entered.
    String assumptions(boolean dynamicMode) {
        List<String> assumed = new ArrayList<>();
        if (enteredWindows.isEmpty()) {
            assumed.add("Windows Server " + windows());
        }
        if (enteredClustered.isEmpty()) {
            assumed.add("one cluster");
        }
        if (enteredMode.isEmpty()) {
            assumed.add("the mode off");
        }
        assumed.add("matching firmware settings");
        if (dynamicMode) {
            assumed.add("VM configuration version 10.0 or later");
        }
        return "Assumes " + Phrases.list(assumed) + ".";
    }
}
