package io.faultline.planning.assessment.check;

import static io.faultline.advisor.ScenarioField.AZURE;
import static io.faultline.advisor.ScenarioField.COMPATIBILITY_MODE;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.DOMAIN;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.REPLICATION_FREQUENCY;
import static io.faultline.advisor.ScenarioField.ROUND_TRIP;
import static io.faultline.advisor.ScenarioField.SECOND_SITE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.SECOND_VOLUME;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.WINDOWS;
import static io.faultline.advisor.ScenarioField.WITNESS;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Processor;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ProductLimit;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Times;
import io.faultline.fabric.CpuVendor;
import io.faultline.fabric.WindowsVersion;
import io.faultline.planning.design.Topology;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Plural;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Changes that several checks propose, and those that supply a prerequisite which a rule reports as missing.
public final class Remedies {

    private static final long GIGABIT = 1_000_000_000L;
    private static final long[] NETWORK_GIGABITS = {10, 25, 40, 100, 200, 400};

    private Remedies() {}

    public static Change secondSite() {
        return Change.of(Piece.SECOND_SITE, "Provide a second site", SECOND_SITE, true);
    }

    /// Returns the change that places a new second site close enough for synchronous replication.
    public static Change nearbySite(CheckContext context) {
        Duration roundTrip = context.topology.campus()
                ? context.limit(ProductLimit.CAMPUS_ROUND_TRIP)
                : context.limit(ProductLimit.SYNCHRONOUS_ROUND_TRIP).minusMillis(1);
        return Change.of(
                Piece.SECOND_SITE,
                "Choose a second site within a round trip of " + Times.words(roundTrip),
                ROUND_TRIP,
                roundTrip);
    }

    public static Change sharedStorage(Topology topology) {
        String where = topology.stretched() ? " at each site" : "";
        return Change.of(Piece.SHARED_STORAGE, "Add shared storage (SAN or SMB 3)" + where, SHARED_STORAGE, true);
    }

    public static Change joinDomain() {
        return Change.of(Piece.OTHER, "Join the hosts to an Active Directory domain", DOMAIN, true);
    }

    public static Change datacenterEdition() {
        return Change.of(Piece.DATACENTER, "License Datacenter edition on every host", DATACENTER_EDITION, true);
    }

    public static Change upgrade(WindowsVersion version) {
        return Change.of(Piece.WINDOWS, "Upgrade the hosts to Windows Server " + version, WINDOWS, version);
    }

    public static Change compatibilityMode() {
        return Change.of(
                Piece.SETTING,
                "Enable processor compatibility mode on every VM, which requires shutting each one down",
                COMPATIBILITY_MODE,
                true);
    }

    public static Change frequency(Duration frequency) {
        return Change.of(
                Piece.SETTING,
                "Set the replication frequency to " + Times.words(frequency),
                REPLICATION_FREQUENCY,
                frequency);
    }

    /// Returns the change to a total number of hosts at one site.
    public static Change hosts(CheckContext context, boolean primarySite, int total) {
        NewSiteHosts newHosts = new NewSiteHosts(context);
        if (!primarySite && newHosts.areProvided()) {
            return newHosts.provide(total, context.values.get(SECOND_SITE_HOST_MEMORY));
        }
        ScenarioField<Integer> field = primarySite ? HOSTS : SECOND_SITE_HOSTS;
        ScenarioField<Long> memory = primarySite ? HOST_MEMORY : SECOND_SITE_HOST_MEMORY;
        String size = context.values
                .stated()
                .get(memory)
                .map(each -> context.design
                        .scenario()
                        .actual()
                        .largestHostAt(primarySite)
                        .map(largest -> largest.memoryBytes().or(each))
                        .orElse(each))
                .map(bytes -> " of " + Phrases.size(bytes))
                .orElse("");
        String where = !primarySite
                ? " at the second site"
                : context.topology.secondaryHosts() > 0 ? " at the primary site" : "";
        String text = context.values
                .given()
                .get(field)
                .filter(_ -> primarySite || !context.isSecondSiteProposed())
                .map(now -> "Add " + Plural.of(total - now, "host") + size + where + " (" + total + " in total)")
                .orElse("Provide " + Plural.of(total, "host") + size + where);
        return Change.of(
                !primarySite && context.isSecondSiteProposed() ? Piece.SECOND_SITE : Piece.HOSTS, text, field, total);
    }

    /// Returns a change for each common Ethernet speed that is fast enough, the slowest first.
    public static List<Change> hostNetwork(long bitsPerSecond) {
        return Arrays.stream(NETWORK_GIGABITS)
                .map(gigabits -> gigabits * GIGABIT)
                .filter(speed -> speed >= bitsPerSecond)
                .mapToObj(speed -> Change.of(
                        Piece.NETWORK, "Connect the hosts at " + LinkSizing.format(speed), STORAGE_NETWORK, speed))
                .toList();
    }

    /// Returns the changes that supply a kind of prerequisite. The planner skips any that would change nothing.
    public static List<Change> supplying(Piece piece, CheckContext context) {
        return switch (piece) {
            case SETTING -> List.of(compatibilityMode());

            case VOLUME ->
                List.of(Change.of(
                        Piece.VOLUME, "Add a destination volume with space for the disks", SECOND_VOLUME, true));
            case DRIVES ->
                context.values.isNo(LOCAL_DRIVES)
                        ? List.of(Change.of(Piece.DRIVES, "Install local drives in every host", LOCAL_DRIVES, true))
                        : List.of();
            case NETWORK ->
                hostNetwork(context.limit(ProductLimit.S2D_MINIMUM_NETWORK)).stream()
                        .limit(1)
                        .toList();
            case WINDOWS -> windowsOrDomain(context);
            case DATACENTER -> List.of(datacenterEdition());
            case PROCESSORS -> oneVendor(context);
            case AZURE -> List.of(Change.of(Piece.AZURE, "Obtain approval to use Azure", AZURE, true));
            case SECOND_SITE -> List.of(secondSite());
            case HOSTS -> context.topology.primaryHosts() == 1 ? List.of(hosts(context, true, 2)) : List.of();
            case WITNESS, SHARED_STORAGE, MEMORY, LINE, OTHER -> List.of();
        };
    }

    private static List<Change> windowsOrDomain(CheckContext context) {
        List<Change> changes = new ArrayList<>();
        if (context.values.isNo(DOMAIN)) {
            changes.add(joinDomain());
        }
        if (context.values.isStated(WINDOWS)) {
            changes.add(upgrade(WindowsVersion.WS2025));
        }
        return changes;
    }

    /// Keeps the vendor that the scenario names for new hosts, or else that of most hosts in an inventory, or else
    /// that of the first processor.
    public static List<Change> oneVendor(CheckContext context) {
        List<ProcessorName> present = context.values.stated().get(PROCESSORS).orElse(List.of());
        if (present.isEmpty()) {
            return List.of();
        }
        Optional<ProcessorName> named = context.values.stated().get(NEW_HOSTS);
        CpuVendor vendor = named.map(name -> name.processor().maker())
                .orElseGet(() -> present.stream()
                        .map(name -> name.processor().maker())
                        .max(Comparator.comparingLong(maker -> listedHosts(context, maker::equals)))
                        .orElseThrow());
        List<ProcessorName> kept = present.stream()
                .filter(name -> name.processor().maker() == vendor)
                .toList();
        if (kept.isEmpty()) {
            return List.of(Change.of(
                            Piece.PROCESSORS,
                            "Order the replacement hosts with "
                                    + named.orElseThrow().display()
                                    + " processors, and move each VM to them while it is shut down",
                            PROCESSORS,
                            List.of(named.orElseThrow()))
                    .and(NEW_HOSTS, named.orElseThrow()));
        }
        long others = listedHosts(context, maker -> maker != vendor);
        Processor first = kept.getFirst().processor();
        String model = named.map(ProcessorName::display)
                .orElse(
                        context.limit(ProductLimit.DISCONTINUED_PROCESSORS).contains(first)
                                ? vendor.toString()
                                : first.words());
        return List.of(Change.of(
                Piece.PROCESSORS,
                "Replace the " + (others == 0 ? "hosts" : Plural.of(others, "host"))
                        + " of the other processor vendor with " + model + " hosts",
                PROCESSORS,
                kept));
    }

    private static long listedHosts(CheckContext context, Predicate<CpuVendor> vendor) {
        return context.design.scenario().actual().hosts().stream()
                .flatMap(host -> host.processor().optional().stream())
                .filter(processor -> vendor.test(processor.maker()))
                .count();
    }

    /// Returns what must be bought to change a scenario field.
    public static Piece purchaseFor(ScenarioField<?> field) {
        return switch (field.key()) {
            case "hosts", "secondSiteHosts", "secondSiteCapacity" -> Piece.HOSTS;
            case "hostMemory", "secondSiteHostMemory", "spareMemoryForOneHost" -> Piece.MEMORY;
            case "hostCores", "secondSiteHostCores", "processors", "newHosts" -> Piece.PROCESSORS;
            case "windows", "secondSiteWindows" -> Piece.WINDOWS;
            case "datacenterEdition" -> Piece.DATACENTER;
            case "sharedStorage" -> Piece.SHARED_STORAGE;
            case "secondVolume" -> Piece.VOLUME;
            case "localDrives",
                    "capacityDrives",
                    "capacityDriveSize",
                    "capacityMedia",
                    "cacheDrives",
                    "cacheDriveSize",
                    "secondSiteStorage" -> Piece.DRIVES;
            case "storageNetwork", "rdma", "clusterNetworks", "ownMigrationNetwork" -> Piece.NETWORK;
            case "betweenSites", "toAzure", "backupLink" -> Piece.LINE;
            case "secondSite", "roundTrip" -> Piece.SECOND_SITE;
            default -> Piece.SETTING;
        };
    }
}
