package io.faultline.planning.search.sizing;

import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVES;
import static io.faultline.advisor.ScenarioField.CAPACITY_DRIVE_SIZE;
import static io.faultline.advisor.ScenarioField.DATACENTER_EDITION;
import static io.faultline.advisor.ScenarioField.HOSTS;
import static io.faultline.advisor.ScenarioField.HOST_CORES;
import static io.faultline.advisor.ScenarioField.HOST_MEMORY;
import static io.faultline.advisor.ScenarioField.LOCAL_DRIVES;
import static io.faultline.advisor.ScenarioField.MIRROR_PERCENT;
import static io.faultline.advisor.ScenarioField.NEW_HOSTS;
import static io.faultline.advisor.ScenarioField.ONE_CLUSTER;
import static io.faultline.advisor.ScenarioField.PROCESSORS;
import static io.faultline.advisor.ScenarioField.RDMA;
import static io.faultline.advisor.ScenarioField.RESILIENCY;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_HOSTS;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_STORAGE;
import static io.faultline.advisor.ScenarioField.SECOND_SITE_WINDOWS;
import static io.faultline.advisor.ScenarioField.SHARED_STORAGE;
import static io.faultline.advisor.ScenarioField.SPARE_MEMORY_FOR_ONE_HOST;
import static io.faultline.advisor.ScenarioField.STORAGE_NETWORK;
import static io.faultline.advisor.ScenarioField.WINDOWS;

import io.faultline.advisor.ActualEnvironment.ActualHost;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Piece;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.TargetHardware;
import io.faultline.advisor.TargetHardware.Storage;
import io.faultline.advisor.TargetHardware.Strategy;
import io.faultline.advisor.Told;
import io.faultline.planning.assessment.check.Remedies;
import io.faultline.planning.design.InputBounds;
import io.faultline.planning.result.hardware.HardwareText;
import io.faultline.planning.result.verdict.Change;
import io.faultline.planning.result.verdict.Phrases;
import io.faultline.units.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One choice of hardware, as required changes to a baseline.
///
/// @param hardware values of [TargetHardware#FIELDS]; those that cannot be sized are missing
public record HardwareOrder(HardwareTrial trial, Holdings hardware) {

    private static final long RDMA_SPEED = 25_000_000_000L;

    public TargetBaseline baseline() {
        return trial.baseline;
    }

    public boolean clustered() {
        return trial.outline.topology().clustered();
    }

    /// Returns whether no rule asks for more of the ordered hardware.
    public boolean suffices() {
        return trial.suffices(hardware, true) && (!trial.ordersSecondSite() || trial.suffices(hardware, false));
    }

    public int hosts() {
        return hardware.get(HOSTS).orElseThrow();
    }

    /// Returns the scenario to which the changes apply. Its target states this hardware.
    public Scenario scenario() {
        Scenario owned = baseline().owned();
        TargetHardware target = baseline().target();
        Scenario scenario = owned.withTarget(target.withValues(hardware.only(target::accepts)));
        if (!target.is(Strategy.REPLACE) && addedHosts() == 0 && plansOtherVendor(owned.have())) {
            // The design keeps the hosts, so a later move to another vendor is no part of it.
            return scenario.withHoldings(scenario.have().without(NEW_HOSTS));
        }
        Holdings present = presentModel(owned);
        if (!target.is(Strategy.EXTEND)
                || addedHosts() == 0
                || Stream.of(HOST_MEMORY, HOST_CORES, NEW_HOSTS)
                        .allMatch(field -> hardware.get(field).equals(present.get(field)))) {
            return scenario;
        }
        // Hosts of different sizes exist only as a list.
        List<ActualHost> hosts = new ArrayList<>(owned.actual().hosts());
        int count = hosts() - addedHosts();
        if (!owned.actual().hasHostsAt(true)) {
            hosts.addAll(0, Collections.nCopies(count, host(present)));
        }
        hosts.addAll(count, Collections.nCopies(addedHosts(), host(hardware)));
        return scenario.withActual(owned.actual().withHosts(hosts));
    }

    private static boolean plansOtherVendor(Holdings have) {
        return have.get(NEW_HOSTS)
                .filter(name -> have.processors().or(List.of()).stream()
                        .anyMatch(own -> own.maker() != name.processor().maker()))
                .isPresent();
    }

    /// Returns the scenario with the hardware in place, and with a target that keeps a planner from enlarging it.
    public Scenario installed() {
        Scenario built = Change.applyAll(scenario(), changes());
        return built.target().is(Strategy.EXTEND)
                ? built.withTarget(built.target()
                        .withValues(
                                hardware.overriddenBy(built.have().only(List.of(HOST_MEMORY, HOST_CORES)::contains))))
                : built;
    }

    public List<Change> changes() {
        Holdings owned = baseline().owned().have();
        List<Change> changes =
                new ArrayList<>(baseline().target().is(Strategy.REPLACE) ? List.of(newHosts()) : upgrades());
        Holdings pool = hardware.only(TargetHardware.POOL_FIELDS::contains);
        Holdings drives = pool.without(RESILIENCY).without(MIRROR_PERCENT);
        if (!owned.overriddenBy(drives).equals(owned)) {
            changes.add(change(
                    Piece.DRIVES,
                    "Equip each host with " + HardwareText.drives(owned.overriddenBy(hardware)),
                    CAPACITY_DRIVES,
                    drives.overriddenBy(drives.has(CAPACITY_DRIVE_SIZE) ? Holdings.NEW : Holdings.UNKNOWN)
                            .with(LOCAL_DRIVES, true)));
        }
        changed(RESILIENCY)
                .ifPresent(type ->
                        changes.add(Change.of(Piece.SETTING, "Create the volumes as " + type, RESILIENCY, type)));
        changed(MIRROR_PERCENT)
                .ifPresent(share -> changes.add(Change.of(
                        Piece.SETTING,
                        "Mirror " + share + "% of each mirror-accelerated parity volume",
                        MIRROR_PERCENT,
                        share)));
        if (baseline().target().storage().equals(Optional.of(Storage.SHARED)) && owned.sharedStorage() != Told.YES) {
            changes.add(Change.of(Piece.SHARED_STORAGE, "Add shared storage (SAN or SMB 3)", SHARED_STORAGE, true));
        }
        hardware.get(SECOND_SITE_HOSTS)
                .ifPresent(count -> changes.add(change(
                        Piece.HOSTS,
                        "Order " + HardwareText.hosts(count, HardwareText.secondSiteModel(hardware))
                                + " for the second site",
                        SECOND_SITE_HOSTS,
                        hardware.only(TargetHardware.SECOND_SITE_FIELDS::contains)
                                .without(SECOND_SITE_STORAGE)
                                .with(SECOND_SITE_WINDOWS, hardware.answer(WINDOWS)))));
        changed(SECOND_SITE_STORAGE)
                .ifPresent(bytes -> changes.add(Change.of(
                        Piece.DRIVES,
                        "Provide at least " + Units.storage(bytes) + " of usable storage at the second site",
                        SECOND_SITE_STORAGE,
                        bytes)));
        return changes;
    }

    /// Returns the memory and the cores of the largest existing host, as far as they are known.
    static Holdings presentModel(Scenario owned) {
        return owned.actual()
                .largestHostAt(true)
                .map(host ->
                        Holdings.UNKNOWN.with(HOST_MEMORY, host.memoryBytes()).with(HOST_CORES, host.cores()))
                .orElseGet(() -> owned.have().only(List.of(HOST_MEMORY, HOST_CORES)::contains));
    }

    int addedHosts() {
        return hosts() - (int) InputBounds.of(baseline().owned().have(), HOSTS).least();
    }

    private Change newHosts() {
        Holdings values = hardware.only(TargetHardware.HOST_FIELDS::contains)
                .without(NEW_HOSTS)
                .with(PROCESSORS, hardware.get(NEW_HOSTS).stream().toList())
                .with(ONE_CLUSTER, clustered());
        if (hardware.has(RESILIENCY)
                && InputBounds.of(hardware, STORAGE_NETWORK).least() >= RDMA_SPEED) {
            values = values.with(RDMA, true);
        }
        return change(
                Piece.HOSTS,
                "Order " + HardwareText.hosts(hosts(), hardware) + ", connected at " + HardwareText.network(values),
                HOSTS,
                values);
    }

    private List<Change> upgrades() {
        List<Change> changes = new ArrayList<>();
        if (addedHosts() > 0) {
            Holdings values = hardware.only(List.of(HOSTS, NEW_HOSTS)::contains);
            // A shortage that the scenario states is that of the present hosts.
            boolean wasShort = baseline().owned().have().spareMemoryForOneHost() == Told.NO;
            changes.add(change(
                    Piece.HOSTS,
                    "Add " + HardwareText.hosts(addedHosts(), hardware) + " (" + hosts() + " in total)",
                    HOSTS,
                    wasShort ? values.with(SPARE_MEMORY_FOR_ONE_HOST, true) : values));
        }
        changed(HOST_MEMORY)
                .filter(_ -> baseline().target().is(Strategy.KEEP))
                .ifPresent(bytes -> changes.add(Change.of(
                        Piece.MEMORY,
                        "Equip each host with " + Phrases.size(bytes) + " of memory",
                        HOST_MEMORY,
                        bytes)));
        changed(STORAGE_NETWORK)
                .ifPresent(speed -> changes.add(Change.of(
                        Piece.NETWORK, "Connect the hosts at " + LinkSizing.format(speed), STORAGE_NETWORK, speed)));
        changed(WINDOWS).map(Remedies::upgrade).ifPresent(changes::add);
        changed(DATACENTER_EDITION)
                .ifPresent(datacenter -> changes.add(
                        datacenter
                                ? Remedies.datacenterEdition()
                                : Change.of(
                                        Piece.WINDOWS,
                                        "License Standard edition on every host",
                                        DATACENTER_EDITION,
                                        false)));
        return changes;
    }

    private <T> Optional<T> changed(ScenarioField<T> field) {
        return hardware.get(field)
                .filter(value ->
                        !Optional.of(value).equals(baseline().owned().have().get(field)));
    }

    private static Change change(Piece piece, String text, ScenarioField<?> topic, Holdings values) {
        return Change.ofValues(piece, text, topic, values);
    }

    private static ActualHost host(Holdings model) {
        return new ActualHost(
                "",
                true,
                model.answer(HOST_MEMORY),
                model.answer(HOST_CORES),
                model.means().newHosts());
    }
}
