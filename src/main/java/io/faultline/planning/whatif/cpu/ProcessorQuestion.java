package io.faultline.planning.whatif.cpu;

import io.faultline.advisor.Holdings;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.Told;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.DesignValues;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfOption.Choice;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The question of the Processors page: between which processors can running VMs move, and at what cost?
public final class ProcessorQuestion implements WhatIfQuestion<ProcessorAnswer> {

    public static final int MOST_PROCESSORS = 8;
    public static final WindowsVersion DEFAULT_WINDOWS = WindowsVersion.WS2025;
    public static final String CLUSTER = "cluster";
    public static final String SEPARATE = "separate";
    public static final String ON = "on";
    public static final String OFF = "off";

    public static final WhatIfOption PROCESSOR = WhatIfOption.list(
            "processor",
            "Host processors",
            "A model, generation or vendor, such as \"Xeon Gold 6130\"; the source first.");
    public static final WhatIfOption WINDOWS = WhatIfOption.choice(
                    "windows",
                    "Windows version",
                    "The Windows Server version of the hosts; 2025 if omitted.",
                    Stream.of(WindowsVersion.values())
                            .sorted(Comparator.reverseOrder())
                            .map(version -> new Choice(
                                    version.toString(),
                                    "Windows Server " + version.toString().replace("R2", " R2")))
                            .toArray(Choice[]::new))
            .readLike(ScenarioField.WINDOWS);
    public static final WhatIfOption HOSTS = WhatIfOption.choice(
            "hosts",
            "Hosts",
            "Whether VMs move within one cluster, or between separate hosts or clusters; cluster if omitted.",
            new Choice(CLUSTER, "One cluster"),
            new Choice(SEPARATE, "Separate hosts"));
    public static final WhatIfOption MODE = WhatIfOption.choice(
                    "mode",
                    "Processor compatibility mode",
                    "Whether the VMs were started in processor compatibility mode; off if omitted.",
                    new Choice(OFF, "Off"),
                    new Choice(ON, "On"))
            .withSynonyms(OFF, "no", "false", "disabled")
            .withSynonyms(ON, "yes", "true", "enabled");

    @Override
    public List<WhatIfOption> options() {
        return List.of(PROCESSOR, WINDOWS, HOSTS, MODE);
    }

    @Override
    public WhatIfValues example() {
        return WhatIfValues.NONE
                .with(PROCESSOR, List.of("Xeon Gold 6130", "Xeon Gold 6430", "EPYC 9354"))
                .with(WINDOWS, DEFAULT_WINDOWS.toString())
                .with(HOSTS, CLUSTER)
                .with(MODE, OFF);
    }

    @Override
    public ProcessorAnswer answer(WhatIfValues values, WhatIfRules rules) {
        return new ProcessorAssessment(ProcessorCase.read(values), rules).answer();
    }

    @Override
    public WhatIfValues valuesOf(Scenario scenario) {
        Holdings have = scenario.have().overriddenBy(scenario.target().values());
        return valuesOf(
                ScenarioProcessors.of(scenario),
                have.get(ScenarioField.WINDOWS),
                have.get(ScenarioField.ONE_CLUSTER),
                have.get(ScenarioField.COMPATIBILITY_MODE));
    }

    @Override
    public WhatIfValues valuesOf(DesignResult design) {
        DesignValues values = design.design().values();
        return valuesOf(
                ScenarioProcessors.of(design),
                Optional.of(values.get(ScenarioField.WINDOWS)),
                Optional.of(design.design().topology().clustered()),
                Optional.of(values.isYes(ScenarioField.COMPATIBILITY_MODE)));
    }

    @Override
    public Optional<String> deviationFrom(DesignResult design, WhatIfRules rules) {
        return ScenarioProcessors.of(design).stream()
                .filter(name -> ProcessorName.namesSeveral(name.text()))
                .findFirst()
                .flatMap(ProcessorName::warning);
    }

    @Override
    public DesignEdits changes(WhatIfValues before, WhatIfValues after) {
        ProcessorCase old = ProcessorCase.read(before);
        ProcessorCase next = ProcessorCase.read(after);
        List<DesignEdits.Edit> edits = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        if (!next.unreadable().isEmpty()) {
            skipped.add(PROCESSOR.label());
        } else if (!names(old).equals(names(next))) {
            List<String> labels =
                    next.processors().stream().map(HostProcessor::label).toList();
            edits.add(new DesignEdits.Edit(
                    PROCESSOR.label() + ": " + (next.processorsEntered() ? Phrases.list(labels) : "Not specified"),
                    scenario -> ScenarioProcessors.change(scenario, names(old), names(next))));
        }
        if (old.windows() != next.windows()) {
            edits.add(new DesignEdits.Edit(
                    WINDOWS.label() + ": "
                            + WINDOWS.findChoice(next.windows().toString())
                                    .orElseThrow()
                                    .label(),
                    scenario -> withWindows(scenario, next.windows())));
        }
        // The requirements decide whether a design has a cluster.
        if (old.clustered() != next.clustered()) {
            skipped.add(HOSTS.label());
        }
        if (old.modeEnabled() != next.modeEnabled()) {
            edits.add(new DesignEdits.Edit(
                    MODE.label() + ": " + (next.modeEnabled() ? "On" : "Off"),
                    scenario -> scenario.withHoldings(
                            scenario.have().with(ScenarioField.COMPATIBILITY_MODE, Told.of(next.modeEnabled())))));
        }
        return new DesignEdits(List.copyOf(edits), List.copyOf(skipped));
    }

    private static WhatIfValues valuesOf(
            List<ProcessorName> processors,
            Optional<WindowsVersion> windows,
            Optional<Boolean> clustered,
            Optional<Boolean> mode) {
        // Models of one generation give the same answer, so a long list keeps one of each.
        Set<Processor> seen = new HashSet<>();
        List<String> names = processors.stream()
                .filter(name -> processors.size() <= MOST_PROCESSORS || seen.add(name.processor()))
                .map(name -> name.text().isEmpty() || ProcessorName.namesSeveral(name.text())
                        ? name.processor().words()
                        : name.text())
                .toList();
        return WhatIfValues.NONE
                .with(PROCESSOR, names)
                .with(WINDOWS, windows.map(WindowsVersion::toString).orElse(""))
                .with(HOSTS, clustered.map(yes -> yes ? CLUSTER : SEPARATE).orElse(""))
                .with(MODE, mode.map(yes -> yes ? ON : OFF).orElse(""));
    }

    private static List<ProcessorName> names(ProcessorCase entered) {
        return entered.processorsEntered()
                ? entered.processors().stream().map(HostProcessor::name).toList()
                : List.of();
    }

    /// The version of replacement hosts belongs to the target; the present hosts keep theirs.
    private static Scenario withWindows(Scenario scenario, WindowsVersion version) {
        TargetHardware target = scenario.target();
        return target.is(TargetHardware.Strategy.REPLACE) || target.values().has(ScenarioField.WINDOWS)
                ? scenario.withTarget(target.withValues(target.values().with(ScenarioField.WINDOWS, version)))
                : scenario.withHoldings(scenario.have().with(ScenarioField.WINDOWS, version));
    }
}
