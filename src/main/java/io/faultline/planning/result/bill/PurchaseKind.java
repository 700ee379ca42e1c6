package io.faultline.planning.result.bill;

import io.faultline.units.Plural;
import io.faultline.units.Units;
import java.util.Optional;

/// A kind of item on a bill. Never change a title: stored prices and frozen records contain it.
public enum PurchaseKind {
    SECOND_SITE("Second site", "site", "secondSite", "second site"),
    AZURE_ADOPTION("Azure subscription", "subscription", "", "Site Recovery"),
    HOST("Host", "host", "host", "host"),
    BOOT_DRIVE("Boot drive", "drive", "bootDrive", ""),
    PROCESSOR("Processor", "processor", "processor", "processors"),
    MEMORY("Memory", "GB", "memoryPerGb", "memory"),
    CAPACITY_DRIVE("Capacity drive", "drive", "capacityDrive", "S2D drive"),
    CACHE_DRIVE("Cache drive", "drive", "cacheDrive", "S2D drive"),
    NETWORK_ADAPTER("Network adapter", "adapter", "networkAdapter", "adapters"),
    SWITCH("Network switch", "unit", "networkSwitch", "switches"),
    SHARED_STORAGE("Shared storage", "TB", "sharedStoragePerTb", "storage"),
    STORAGE("Storage capacity", "TB", "sharedStoragePerTb", "storage"),
    CONVERSION_STORAGE("Conversion storage", "TB", "sharedStoragePerTb", "conversion storage"),
    WAN_LINK("WAN link", "link", "wanLink", "WAN link"),
    DATACENTER_LICENSE("Windows Server Datacenter", "2-core pack", "datacenterCorePack", "licenses"),
    STANDARD_LICENSE("Windows Server Standard", "2-core pack", "standardCorePack", "licenses"),
    APPLICATION_INSTANCE("Second application instance", "workload", "", "second instance"),
    AZURE_PROTECTION("Azure Site Recovery", "VM", "", "Site Recovery"),
    AZURE_RESOURCES("Azure storage and compute", "estimate", "", "Site Recovery"),
    BACKUP("Off-site backup", "service", "", "off-site backup"),
    PROJECT("Project work", "project", "", "project work"),
    WITNESS("Witness", "witness", "witness", "witness"),
    /// A line that the user has added to every bill.
    OWN("Own line", "unit", "", "");

    private final String title;
    private final String unit;
    private final String priceKey;
    private final String noun;

    PurchaseKind(String title, String unit, String priceKey, String noun) {
        this.title = title;
        this.unit = unit;
        this.priceKey = priceKey;
        this.noun = noun;
    }

    public String title() {
        return title;
    }

    /// Returns what a quantity counts, in the singular.
    public String unit() {
        return unit;
    }

    /// Returns the key of the unit price under `prices` in a scenario; empty if there is none.
    public String priceKey() {
        return priceKey;
    }

    /// Returns its name in a one-line summary; empty for boot drives, which count as part of their hosts.
    public String noun() {
        return noun;
    }

    /// Returns the name of a specification's own price; empty if a unit costs the same in every design.
    public String priceName(String specification) {
        boolean uniform = this == MEMORY || this == BOOT_DRIVE || this == SECOND_SITE || isLicense();
        return uniform ? "" : title + ": " + specification;
    }

    /// Formats a quantity of capacity or licenses, such as `12 TB`; empty for items that are simply counted.
    public Optional<String> measure(long quantity) {
        return isLicense()
                ? Optional.of(Plural.grouped(quantity, "two-core pack"))
                : Optional.of(Units.count(quantity) + " " + unit).filter(_ -> isCapacity());
    }

    /// Returns whether a total means nothing without it. The other items are cheap, free or often borrowed.
    public boolean isMain() {
        return this != BOOT_DRIVE && this != WITNESS && this != AZURE_ADOPTION && this != CONVERSION_STORAGE;
    }

    public boolean isLicense() {
        return this == DATACENTER_LICENSE || this == STANDARD_LICENSE;
    }

    /// Returns whether it is sold by the decimal terabyte.
    public boolean isStorage() {
        return this == SHARED_STORAGE || this == STORAGE || this == CONVERSION_STORAGE;
    }

    public boolean isCapacity() {
        return this == MEMORY || isStorage();
    }

    boolean isRecurring() {
        return this == SECOND_SITE
                || this == WAN_LINK
                || this == AZURE_ADOPTION
                || this == AZURE_PROTECTION
                || this == AZURE_RESOURCES
                || this == BACKUP;
    }
}
