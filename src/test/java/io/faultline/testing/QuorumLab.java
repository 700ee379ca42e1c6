package io.faultline.testing;

import io.faultline.lab.Mode;
import io.faultline.lab.reader.LabLibrary;
import org.jspecify.annotations.NullMarked;

/// Plays the course's quorum lab up to one of its steps.
@NullMarked
public final class QuorumLab {
    public static final String DEPENDENT_WITNESS = "Set-ClusterQuorum -FileShareWitness '\\\\FILE01\\Witness'";
    public static final String DISK_WITNESS = "Set-ClusterQuorum -DiskWitness 'Cluster Disk 1'";

    private QuorumLab() {}

    /// Returns the lab at the task that configures a witness.
    public static PlayedLab beforeWitness() {
        PlayedLab played = PlayedLab.of(LabLibrary.shipped().lab("two-nodes-one-missing-vote"), Mode.GUIDED);
        int clusters = Integer.parseInt(played.variant().text("{{many}}"));
        return played.answer("total", "1")
                .answer("chance", Integer.toString(clusters / 2))
                .answer("worst", "hv02-stop")
                .type("$voter = (Get-ClusterNode | Where-Object DynamicWeight).Name; Invoke-Fault -PowerLoss $voter")
                .settle()
                .type("Repair-Fault -PowerLoss $voter")
                .settle()
                .answer("event", "quorum")
                .answer("where", "third");
    }

    /// Returns the lab at the task that cuts power to each node.
    public static PlayedLab withWitness() {
        return beforeWitness().type(DISK_WITNESS).answer("who-may-fail", "either");
    }
}
