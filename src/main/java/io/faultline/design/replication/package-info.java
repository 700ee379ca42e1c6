/// What Hyper-V Replica and Azure Site Recovery send over a link, how often, and how far they fall behind.
///
/// [io.faultline.design.replication.ReplicationEstimate] has the formulas, and needs no design.
/// [io.faultline.design.replication.ReplicationPlan] applies them to one.
@NullMarked
@NamedInterface("replication")
package io.faultline.design.replication;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
