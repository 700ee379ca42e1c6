package io.faultline.ui.advisor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import io.faultline.advisor.Answer;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.ProcessorName;
import io.faultline.advisor.ScenarioField;
import io.faultline.fabric.WindowsVersion;
import io.faultline.fabric.Witness;
import java.time.Duration;
import java.util.List;

/// What is there: fifty-one questions in nine groups. All begin with "don't know".
final class HoldingsForm extends Div {

    private final Pick<WindowsVersion> windows;
    private final Tell datacenter;
    private final Pick<Integer> hosts;
    private final ProcessorPick processors;
    private final Tell mode;
    private final Tell spareMemory;
    private final Tell apart;
    private final Tell sharedStorage;
    private final Tell localDrives;
    private final Pick<Integer> sharedVolumes;
    private final Tell refs;
    private final Pick<Long> storageNetwork;
    private final Pick<Integer> clusterNetworks;
    private final Tell secondVolume;
    private final Tell witness;
    private final Pick<Witness.Kind> witnessKind;
    private final Tell witnessApart;
    private final Tell secondSite;
    private final Tell stretched;
    private final Tell azure;
    private final Pick<Long> betweenSites;
    private final Pick<Long> writes;
    private final Pick<Duration> guestBoot;
    private final Pick<Duration> decision;
    private final MovesForm moves;
    private final PoolForm pool;
    private final ElsewhereForm elsewhere;
    private final MeansForm means;
    private final Holdings before;

    HoldingsForm(Holdings have) {
        before = have;
        addClassName("holdings");
        windows = new Pick<>(
                "windows",
                "Windows Server",
                have.windows(),
                List.of(WindowsVersion.values()),
                WindowsVersion::toString);
        datacenter = new Tell("datacenterEdition", "Datacenter edition on every host", have.datacenterEdition());
        hosts = new Pick<>("hosts", "Hosts in the first site", have.hosts(), Usual.HOSTS, String::valueOf);
        processors = new ProcessorPick(have.processors());
        mode = new Tell("compatibilityMode", "Processor compatibility mode on", have.compatibilityMode());
        spareMemory = new Tell(
                "spareMemoryForOneHost", "Memory left for the VMs of one lost host", have.spareMemoryForOneHost());
        apart = new Tell("machinesApart", "VMs that must never share a host", have.machinesApart());
        sharedStorage = new Tell("sharedStorage", "Storage that all hosts reach (SAN or SMB 3)", have.sharedStorage());
        localDrives = new Tell("localDrives", "Local drives in every host", have.localDrives());
        sharedVolumes = new Pick<>(
                "sharedVolumes", "Shared volumes (CSV)", have.sharedVolumes(), Usual.VOLUMES, String::valueOf);
        refs = new Tell("refs", "ReFS on the shared volumes", have.refs());
        storageNetwork = new Pick<>(
                "storageNetwork",
                "Network between the hosts",
                have.storageNetwork(),
                Usual.STORAGE_NETWORKS,
                Spoken::bits);
        clusterNetworks = new Pick<>(
                "clusterNetworks",
                "Networks for heartbeats",
                have.clusterNetworks(),
                Usual.CLUSTER_NETWORKS,
                String::valueOf);
        secondVolume = new Tell("secondVolume", "Another volume with room for the disks", have.secondVolume());
        witness = new Tell("witness", "A quorum witness (disk, share or cloud)", have.witness());
        witnessKind = new Pick<>(
                "witnessKind",
                "The witness is a",
                have.witnessKind(),
                List.of(Witness.Kind.values()),
                Witness.Kind::toString);
        witnessApart = new Tell("witnessApart", "The witness stands where no host does", have.witnessApart());
        secondSite = new Tell("secondSite", "A second site with hosts", have.secondSite());
        stretched = new Tell("stretched", "The hosts are one cluster over both sites", have.stretched());
        azure = new Tell("azure", "Azure may be used", have.azure());
        betweenSites =
                new Pick<>("betweenSites", "Line between the sites", have.betweenSites(), Usual.LINES, Spoken::bits);
        writes = new Pick<>("writes", "The VMs write at peak", have.writes(), Usual.WRITES, Spoken::bytes);
        guestBoot = new Pick<>("guestBoot", "A VM boots in", have.guestBoot(), Usual.BOOTS, Spoken::time);
        moves = new MovesForm(have.moves());
        pool = new PoolForm(have.pool());
        elsewhere = new ElsewhereForm(have.elsewhere());
        means = new MeansForm(have.means());
        decision =
                new Pick<>("decision", "People notice and decide in", have.decision(), Usual.DECISIONS, Spoken::time);
        add(
                group("Hosts", hosts, windows, datacenter, processors, mode, spareMemory, apart),
                group("Storage", storageNetwork, sharedVolumes, sharedStorage, localDrives, refs, secondVolume),
                group("A pool of local drives", pool.questions()),
                group("Moves", moves.questions()),
                group("Votes and heartbeats", clusterNetworks, witnessKind, witness, witnessApart),
                group("Elsewhere", betweenSites, writes, secondSite, stretched, azure),
                group("Copies in the second site", elsewhere.questions()),
                group("Memory, domain and plans", means.questions()),
                group("Guests and people", guestBoot, decision));
    }

    private static Component group(String title, Component... questions) {
        return Pieces.div("group", new H3(title), Pieces.div("fields", questions));
    }

    Holdings told() {
        Holdings have = before
                .with(ScenarioField.DATACENTER_EDITION, datacenter.getValue())
                .with(ScenarioField.COMPATIBILITY_MODE, mode.getValue())
                .with(ScenarioField.SPARE_MEMORY_FOR_ONE_HOST, spareMemory.getValue())
                .with(ScenarioField.MACHINES_APART, apart.getValue())
                .with(ScenarioField.WINDOWS, windows.getValue())
                .with(ScenarioField.HOSTS, hosts.getValue())
                .with(ScenarioField.SHARED_STORAGE, sharedStorage.getValue())
                .with(ScenarioField.LOCAL_DRIVES, localDrives.getValue())
                .with(ScenarioField.SHARED_VOLUMES, sharedVolumes.getValue())
                .with(ScenarioField.REFS, refs.getValue())
                .with(ScenarioField.STORAGE_NETWORK, storageNetwork.getValue())
                .with(ScenarioField.CLUSTER_NETWORKS, clusterNetworks.getValue())
                .with(ScenarioField.SECOND_VOLUME, secondVolume.getValue())
                .with(ScenarioField.WITNESS, witness.getValue())
                .with(ScenarioField.WITNESS_KIND, witnessKind.getValue())
                .with(ScenarioField.WITNESS_APART, witnessApart.getValue())
                .with(ScenarioField.SECOND_SITE, secondSite.getValue())
                .with(ScenarioField.STRETCHED, stretched.getValue())
                .with(ScenarioField.AZURE, azure.getValue())
                .with(ScenarioField.BETWEEN_SITES, betweenSites.getValue())
                .with(ScenarioField.WRITES, writes.getValue())
                .with(ScenarioField.GUEST_BOOT, guestBoot.getValue())
                .with(ScenarioField.DECISION, decision.getValue())
                .with(ScenarioField.ONE_CLUSTER, moves.told().oneCluster())
                .with(ScenarioField.AUTHENTICATION, moves.told().authentication())
                .with(ScenarioField.PERFORMANCE_OPTION, moves.told().performance())
                .with(ScenarioField.RDMA, moves.told().rdma())
                .with(ScenarioField.OWN_MIGRATION_NETWORK, moves.told().ownNetwork())
                .with(ScenarioField.MEMORY_WRITES, moves.told().memoryWrites())
                .with(ScenarioField.GUEST_CLUSTERS, moves.told().guestClusters())
                .with(ScenarioField.CAPACITY_DRIVES, pool.told().capacityDrives())
                .with(ScenarioField.CAPACITY_DRIVE_SIZE, pool.told().capacityDriveSize())
                .with(ScenarioField.CAPACITY_MEDIA, pool.told().capacityMedia())
                .with(ScenarioField.CACHE_DRIVES, pool.told().cacheDrives())
                .with(ScenarioField.CACHE_DRIVE_SIZE, pool.told().cacheDriveSize())
                .with(ScenarioField.RESILIENCY, pool.told().resiliency())
                .with(ScenarioField.USABLE_CAPACITY, pool.told().usableCapacity())
                .with(ScenarioField.ROUND_TRIP, elsewhere.told().roundTrip())
                .with(ScenarioField.RECOVERY_POINTS, elsewhere.told().recoveryPoints())
                .with(ScenarioField.SECOND_SITE_HOSTS, elsewhere.told().otherHosts())
                .with(ScenarioField.SECOND_SITE_WINDOWS, elsewhere.told().otherWindows())
                .with(ScenarioField.LARGEST_DISK, elsewhere.told().largestDisk())
                .with(ScenarioField.TO_AZURE, elsewhere.told().toAzure())
                .with(ScenarioField.COPIED_DISKS, elsewhere.told().copiedDisks())
                .with(ScenarioField.DOMAIN, means.told().domain())
                .with(ScenarioField.HOST_MEMORY, means.told().hostMemory())
                .with(ScenarioField.VM_MEMORY, means.told().vmMemory())
                .with(ScenarioField.LARGEST_VM, means.told().largestVm())
                .with(ScenarioField.BUY, means.told().buy());
        if (!processors.told().equals(before.processors())) {
            have = have.with(ScenarioField.PROCESSORS, processors.told().optional()
                    .map(all -> Answer.of(all.stream().map(ProcessorName::of).toList())).orElseGet(Answer::unknown));
        }
        if (!means.told().newHosts().equals(before.means().newHosts())) {
            have = have.with(ScenarioField.NEW_HOSTS, means.told().newHosts().optional()
                    .map(one -> Answer.of(ProcessorName.of(one))).orElseGet(Answer::unknown));
        }
        return have;
    }
}
