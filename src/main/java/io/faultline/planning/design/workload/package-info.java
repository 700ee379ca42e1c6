/// The workload of a design: the figures of each group of VMs with their origin, and the VMs that growth adds.
@NullMarked
@NamedInterface("workload")
package io.faultline.planning.design.workload;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
