package io.faultline.ui.lab.text;

import com.vaadin.flow.component.html.Article;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import io.faultline.ui.lab.pane.Bench;
import io.faultline.workbench.model.Task;

/// The text of a bench without a lab: what it is, and three things to try.
final class FreeBench extends Article {
    private static final Task WITHOUT_SAN = new Task.FreeBench("four-nodes-no-san");
    private static final Task TWO_SITES = new Task.FreeBench("two-sites-two-clusters");
    private static final Task SECOND_SITE = new Task.FreeBench("second-site");

    /// Earlier releases opened it from the start page.
    private static final Task INTRODUCTION = new Task.FreeBench("introduction");

    private final Bench bench;

    FreeBench(Bench bench, Task task) {
        this.bench = bench;
        addClassName("step-text");
        add(new H2("Things to try"));
        if (task.equals(Task.FreeBench.OWN)) {
            add(
                    new Paragraph(
                            "This is your own environment. Right-click a host or VM, select Cluster… above the map, or run"
                                    + " commands in the console. If the clock is paused, select Play to see what happens next."));
        } else if (task.equals(Task.FreeBench.CONFIDENTIAL)) {
            add(new Paragraph("This environment was built from an inventory. Only you can see this sandbox. It opens"
                    + " paused. Right-click a host to inject a fault, and select Play to see what happens next."));
        } else if (task.equals(INTRODUCTION)) {
            add(new Paragraph(
                    "Two hosts and one VM, with failover timeouts far below the defaults. Nothing is graded."));
            offer(
                    "Live migrate the VM.",
                    "Move-ClusterVirtualMachineRole -Name WEB01 -MigrationType Live -Cluster CLU1");
            offer("Cut power to a host.", "Invoke-Fault -PowerLoss HV02");
            offer("Restore its power.", "Repair-Fault -PowerLoss HV02");
        } else if (task.equals(WITHOUT_SAN)) {
            add(new Paragraph("Four hosts with Storage Spaces Direct. Nothing is graded. Select Storage above the map"
                    + " to see the data placement."));
            offer(
                    "Fail a drive and check the remaining fault tolerance.",
                    "Invoke-Fault -Drive HV02-4 -Condition Dead");
            offer(
                    "The failed drive is retired automatically.",
                    "Get-PhysicalDisk -CimSession CLU1 | Where-Object HealthStatus -ne Healthy");
            offer("Check the progress of the repair.", "Get-StorageJob -CimSession CLU1");
        } else if (task.equals(TWO_SITES)) {
            add(new Paragraph(
                    "One cluster in Lyon and one in Turin, connected by a 100 Mbit/s WAN link. Nothing is graded."));
            offer("Disconnect the WAN link. Both clusters keep running.", "Invoke-Fault -SiteLine Lyon, Turin");
            offer("Restore the WAN link.", "Repair-Fault -SiteLine Lyon, Turin");
            offer("List the nodes of the other cluster.", "Get-ClusterNode -Cluster TURIN");
            offer("Fail an entire site. Its VMs do not fail over automatically.", "Invoke-Fault -Site Lyon");
        } else if (task.equals(SECOND_SITE)) {
            add(new Paragraph(
                    "A host in Lyon replicates its VMs to a host in Turin with Hyper-V Replica. Nothing is graded. Select Replica above"
                            + " the map to see how much data would be lost if Lyon failed."));
            offer(
                    "Fail the host in Lyon. The replicas in Turin do not start automatically.",
                    "Invoke-Fault -PowerLoss HV01");
            offer("Fail over to the replica.", "Start-VMFailover -VMName SQL01 -ComputerName HV02");
            offer("Start the VM and check the data loss.", "Start-VM -Name SQL01 -ComputerName HV02");
        } else {
            add(
                    new Paragraph(
                            "A four-node failover cluster with shared storage. Nothing is graded, so you can inject any fault."));
            offer(
                    "Live migrate a VM and watch each memory copy pass get smaller.",
                    "Move-ClusterVirtualMachineRole -Name SQL01 -MigrationType Live -Cluster CLU1");
            offer(
                    "Cut power to a node. The cluster detects the failure from missed heartbeats.",
                    "Invoke-Fault -PowerLoss HV02");
            offer("Restore power and see which roles fail back.", "Repair-Fault -PowerLoss HV02");
        }
    }

    private void offer(String words, String line) {
        add(new Paragraph(words), new RunLine(line, LineUse.RUN, bench));
    }
}
