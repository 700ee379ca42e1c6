package io.faultline.ui.lab.tour;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.faultline.fabric.event.ClusterEvent.NodeIsolated;
import io.faultline.fabric.event.MigrationEvent.LiveMigrationCompleted;
import io.faultline.fabric.event.PoolEvent.StorageJobCompleted;
import io.faultline.fabric.event.StorageEvent.StorageMigrationCompleted;
import io.faultline.fabric.event.VmEvent.VmHeartbeatOk;
import java.util.List;

/// The commands and the text of the five chapters.
final class Chapters {

    private static final String MIGRATE =
            "Move-ClusterVirtualMachineRole WEB01 -Node HV02 -MigrationType Live -Cluster CLU1";

    static final List<Chapter> ALL = List.of(maintenance(), hostFailure(), siteFailure(), noSan(), storageMove());

    private Chapters() {}

    private static Chapter maintenance() {
        var scenes = List.of(
                new TourScene("host", """
                        A **virtual machine (VM)** is a computer that runs as software on a physical server, its \
                        **host**. **Hyper-V** is the Windows role that runs VMs. People use the website on the VM WEB01, \
                        but its host, HV01, needs an update and a restart."""),
                new TourScene("migrate", SceneAction.until(MIGRATE, LiveMigrationCompleted.class, ofSeconds(1)), """
                        **Live migration** moves a running VM to another host. It copies the memory of WEB01 to \
                        {host} while the VM keeps working, and then switches over. That leaves HV01 free for its \
                        update."""),
                new TourScene("disk", """
                        Only the memory moved. WEB01 keeps its files in a **virtual hard disk**, one large file. \
                        That file stayed on **shared storage**, which every host can reach: the box at the bottom. \
                        Here it is a **SAN** (storage area network), a separate storage device."""),
                new TourScene(TourScene.RESULT, """
                        **Downtime** is the time during which users cannot work. **Data loss** is work that is \
                        gone. The users of WEB01 had neither: the move took {move}, and the VM paused for only \
                        {pause}, too short to break a connection."""),
                new TourScene("limit", SceneAction.during("Invoke-Fault -PowerLoss HV02", ofSeconds(4)), """
                        Live migration needs both hosts to be running, so it is for work that you plan. It does \
                        not protect against a host that fails without warning. When HV02 loses power, WEB01 stops, \
                        and there is no memory left to copy."""));
        return new Chapter(
                1,
                "Planned maintenance",
                TourTechnology.LIVE_MIGRATION,
                "san",
                List.of(),
                "{downtime} ({pause} pause)",
                "{downtime} ({pause} pause)",
                scenes);
    }

    private static Chapter hostFailure() {
        var scenes = List.of(
                new TourScene("cluster", """
                        This is the moment before that power loss. The three hosts form a **cluster**: a group of \
                        hosts that take over each other's VMs. A host in a cluster is a **node**. Every second, \
                        the nodes exchange a **heartbeat**, a small message that means "I am still here"."""),
                new TourScene(
                        "silence",
                        SceneAction.until("Invoke-Fault -PowerLoss HV02", NodeIsolated.class, ofSeconds(2)),
                        """
                        HV02 loses power, and WEB01 stops with it. The other nodes notice after {detection} \
                        without a heartbeat. They cannot tell yet whether HV02 has failed or has only lost its \
                        network for a moment."""),
                new TourScene("failover", SceneAction.until("", VmHeartbeatOk.class, ofSeconds(24)), """
                        The cluster waits {wait}, the default, for HV02 to return. Then it starts WEB01 on {host} \
                        by itself. That is a **failover**, and the feature is **failover clustering**. Unlike a \
                        live migration, a failover restarts the VM."""),
                new TourScene("csv", """
                        {host} could start WEB01 without copying anything, because the virtual hard disk is on \
                        CSV1. A **Cluster Shared Volume (CSV)** is an area of shared storage that all nodes can \
                        read and write at the same time."""),
                new TourScene(TourScene.RESULT, """
                        Users had {downtime} of downtime, including the restart, and then had to reconnect. \
                        Everything that was saved to disk was still there. Only unsaved work, which was in the \
                        VM's memory, was lost."""),
                new TourScene("limit", SceneAction.during("Invoke-Fault -Volume CSV1", ofMinutes(2)), """
                        This cluster does not protect against losing its shared storage, or its whole building. \
                        Here the SAN fails. Two nodes are healthy, but neither can run WEB01, because the SAN has \
                        the only copy of its disk."""));
        return new Chapter(
                2,
                "Host failure",
                TourTechnology.FAILOVER_CLUSTERING,
                "san",
                List.of(MIGRATE, "+1m"),
                "{downtime}",
                "{downtime}, with a restart",
                scenes);
    }

    private static Chapter siteFailure() {
        String failOver =
                "Start-VMFailover -VMName WEB01 -ComputerName HV11 -Confirm:$false; Start-VM WEB01 -ComputerName HV11";
        var scenes = List.of(
                new TourScene("replica", """
                        A fire or flood can take out a whole **site**: the building, with every node and the SAN. \
                        **Hyper-V Replica** keeps a copy of a VM in another site. The running VM, in Lyon, is the \
                        **primary**. Its copy in Turin, the **replica**, is turned off and has its own disk."""),
                new TourScene("changes", SceneAction.during("", ofMinutes(8)), """
                        Every {frequency}, the default, the primary sends the changes on its disk to the replica, \
                        so the replica is always a little behind. The sites need only a network link. They share \
                        no storage and no cluster."""),
                new TourScene("failure", SceneAction.during("Invoke-Fault -Site Lyon", ofMinutes(10)), """
                        Lyon fails. Its cluster cannot help, because no node is left. The replica stays off: \
                        unlike a cluster, Hyper-V Replica never fails over by itself. Somebody has to decide. \
                        Suppose that this takes {length}."""),
                new TourScene(TourScene.RESULT, SceneAction.until(failOver, VmHeartbeatOk.class, ofSeconds(9)), """
                        An administrator fails over to the replica, and WEB01 starts in Turin. Users had \
                        {downtime} of downtime. They also lost the last {lost} of saved work, which had not been \
                        sent yet."""),
                new TourScene("limit", """
                        Hyper-V Replica does not protect against mistakes. If somebody deletes a file, or \
                        ransomware encrypts it, that change reaches the replica within minutes. For that you need \
                        a **backup**: a separate copy from an earlier day, which later changes do not touch."""));
        return new Chapter(
                3,
                "Site failure",
                TourTechnology.REPLICA,
                "two-sites",
                List.of(),
                "{downtime}",
                "{downtime}, including {failure.length} to decide",
                scenes);
    }

    private static Chapter noSan() {
        var scenes = List.of(
                new TourScene("copies", """
                        A cluster needs shared storage, but this one has no SAN. **Storage Spaces Direct (S2D)** \
                        builds the CSV from the drives inside the nodes. It writes everything to three nodes at \
                        once. Unlike a replica, these copies are never behind."""),
                new TourScene(
                        "drive",
                        SceneAction.until("Invoke-Fault -Drive HV01-1", StorageJobCompleted.class, ofMinutes(3)),
                        """
                        A drive in HV01 fails. WEB01 keeps running on the other two copies, and its users have no \
                        downtime. S2D rebuilds the missing copy on the remaining drives by itself, here in \
                        {repair}."""),
                new TourScene(
                        "node",
                        SceneAction.until("Invoke-Fault -PowerLoss HV01", VmHeartbeatOk.class, ofSeconds(25)),
                        """
                        Now all of HV01 fails, with its drives. Two copies remain, so WEB01 can restart on {host}. \
                        The two features work together: S2D keeps the data available, and failover clustering \
                        restarts the VM."""),
                new TourScene(TourScene.RESULT, """
                        Users did not notice the failed drive. The failed node cost {downtime} of downtime, as it \
                        does with a SAN. No saved work was lost, because every write was already on the other \
                        nodes."""),
                new TourScene("limit", SceneAction.during("Invoke-Fault -PowerLoss HV02, HV03", ofSeconds(16)), """
                        All three copies are in one site, so they do not protect against losing it, as happens \
                        here. That is a job for Hyper-V Replica. Nor are they a backup: a deleted file is gone \
                        from all copies at once."""));
        return new Chapter(
                4,
                "No SAN",
                TourTechnology.STORAGE_SPACES_DIRECT,
                "no-san",
                List.of(),
                "{downtime} for a node",
                "{drive.downtime} for a drive, {downtime}\u00a0for\u00a0a\u00a0node",
                scenes);
    }

    private static Chapter storageMove() {
        String move = "Move-VMStorage WEB01 -ComputerName HV01 -DestinationStoragePath C:\\ClusterStorage\\CSV2\\WEB01";
        var scenes = List.of(
                new TourScene("replace", """
                        The old SAN is being replaced, so the virtual hard disk of WEB01 must move from CSV1 to \
                        CSV2. The live migration of chapter 1 would not help: it changed the host and left the \
                        disk where it was."""),
                new TourScene("move", SceneAction.until(move, StorageMigrationCompleted.class, ofSeconds(22)), """
                        **Storage migration**, also called storage live migration, copies the virtual hard disk \
                        while the VM runs. New writes go to both places until the copy is complete. Then the VM \
                        switches to the new file. WEB01 stays on {host} throughout."""),
                new TourScene(TourScene.RESULT, """
                        The move took {move}, because a disk is much larger than a VM's memory. Users had no \
                        downtime and no data loss, although the disk can be slower during the copy. The old SAN is \
                        now empty."""),
                new TourScene("limit", SceneAction.during("Invoke-Fault -Volume CSV2", ofMinutes(2)), """
                        Storage migration is also for work that you plan. It keeps no second copy, so it does not \
                        protect against storage that fails. When the new SAN fails, WEB01 stops working, and there \
                        is nothing left to move."""));
        return new Chapter(
                5,
                "Storage move",
                TourTechnology.STORAGE_MIGRATION,
                "two-sans",
                List.of(),
                "{downtime}",
                "{downtime}",
                scenes);
    }
}
