/// Fails each host, storage system and site of an inventory's design in turn, and records what happens to its VMs.
@NullMarked
@NamedInterface("sweep")
package io.faultline.planning.simulation.sweep;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
