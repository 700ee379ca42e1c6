/// What Hyper-V Replica and Azure Site Recovery send over a link, how often, and how far they fall behind.
///
/// [io.faultline.planning.design.replication.ReplicationEstimate] has the formulas, and needs no design.
/// [io.faultline.planning.design.replication.ReplicationPlan] applies them to one.
@NullMarked
@NamedInterface("replication")
package io.faultline.planning.design.replication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
