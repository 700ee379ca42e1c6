package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfOption.Choice;
import java.util.List;
import java.util.stream.Stream;

/// The options of the RPO and RTO question. All are optional.
public final class RecoveryOptions {

    public static final WhatIfOption DATA =
            WhatIfOption.quantity("data", "Data size", "Size of the replicated disks, such as 2TB.", "TB");
    public static final WhatIfOption CHANGES = WhatIfOption.quantity(
            "changes", "Changes per day", "Changes per day or average write rate: 200GB, 5% or 2MB/s.", "GB");
    public static final WhatIfOption PEAK =
            WhatIfOption.quantity("peak", "Peak write rate", "Peak write rate, such as 15MB/s.", "MB/s");
    public static final WhatIfOption PEAK_DURATION =
            WhatIfOption.quantity("peak-duration", "Peak duration", "Duration of the peak, such as 30min.", "min");
    public static final WhatIfOption LINK =
            WhatIfOption.quantity("link", "Link", "Upload speed to the replica site, such as 100Mbit/s.", "Mbit/s");
    public static final WhatIfOption FREQUENCY = WhatIfOption.choice(
                    "frequency",
                    "Replication frequency",
                    "Replication frequency. Default: 5min, or 30s if the RPO needs it.",
                    new Choice("30s", "30 s"),
                    new Choice("5min", "5 min"),
                    new Choice("15min", "15 min"))
            .readLike(ScenarioField.REPLICATION_FREQUENCY);

    public static final WhatIfOption RPO =
            WhatIfOption.quantity("rpo", "Site RPO", "Permitted data loss in a site failure, such as 30min.", "min");
    public static final WhatIfOption SITE_RTO =
            WhatIfOption.quantity("site-rto", "Site RTO", "Permitted downtime in a site failure, such as 1h.", "min");
    public static final WhatIfOption HOST_RTO =
            WhatIfOption.quantity("host-rto", "Host RTO", "Permitted downtime in a host failure, such as 5min.", "min");

    public static final WhatIfOption DECISION = WhatIfOption.quantity(
            "decision", "Decision", "Time to detect a site failure and decide to fail over, such as 15min.", "min");
    public static final WhatIfOption FAILOVER =
            WhatIfOption.quantity("failover", "Failover", "Time to fail over the replicas, such as 1min.", "min");
    public static final WhatIfOption BOOT =
            WhatIfOption.quantity("boot", "VM boot", "Time until a started VM responds, such as 45s.", "s");

    public static final WhatIfOption WINDOWS = WhatIfOption.choice(
                    "windows",
                    "Windows Server",
                    "Windows Server version. Default: 2025.",
                    Stream.of(WindowsVersion.values())
                            .map(version -> new Choice(
                                    version.toString(), version.toString().replace("R2", " R2")))
                            .toArray(Choice[]::new))
            .readLike(ScenarioField.WINDOWS);
    public static final WhatIfOption RESILIENCY_PERIOD = WhatIfOption.quantity(
            "resiliency-period", "Resiliency period", "ResiliencyDefaultPeriod of the cluster. Default: 240s.", "s");
    public static final WhatIfOption HOST_VMS = WhatIfOption.text(
            "host-vms", "VMs per host, host failure", "VMs that each remaining host starts after a host failure.");
    public static final WhatIfOption SITE_VMS = WhatIfOption.text(
            "site-vms", "VMs per host, site failure", "VMs that each Replica server starts after a site failure.");
    public static final WhatIfOption CONCURRENT_STARTS = WhatIfOption.text(
            "concurrent-starts", "Concurrent VM starts", "VMs that one host boots at the same time, such as 20.");

    /// The options that a page keeps behind **More**.
    public static final List<WhatIfOption> MORE =
            List.of(WINDOWS, RESILIENCY_PERIOD, HOST_VMS, SITE_VMS, CONCURRENT_STARTS);

    public static final List<WhatIfOption> ALL = Stream.concat(
                    Stream.of(
                            DATA,
                            CHANGES,
                            PEAK,
                            PEAK_DURATION,
                            LINK,
                            FREQUENCY,
                            RPO,
                            SITE_RTO,
                            HOST_RTO,
                            DECISION,
                            FAILOVER,
                            BOOT),
                    MORE.stream())
            .toList();

    /// The options that are a value of the scenario as it is. They are read, filled in and copied back by their field.
    static final List<Setting<?>> SETTINGS = List.of(
            new Setting<>(DECISION, ScenarioField.DECISION, "15 min"),
            new Setting<>(FAILOVER, ScenarioField.FAILOVER_TIME, "1 min"),
            new Setting<>(BOOT, ScenarioField.GUEST_BOOT, "45 s"),
            new Setting<>(RESILIENCY_PERIOD, ScenarioField.RESILIENCY_PERIOD, "240 s"),
            new Setting<>(CONCURRENT_STARTS, ScenarioField.CONCURRENT_VM_STARTS, "20"));

    /// An option and its field.
    ///
    /// @param example a valid entry, for error messages
    record Setting<T>(WhatIfOption option, ScenarioField<T> field, String example) {}

    private RecoveryOptions() {}
}
