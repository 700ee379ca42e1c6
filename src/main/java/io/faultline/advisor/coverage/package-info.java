/// The properties of single VMs that keep a technology from protecting them. Constants are only ever added.
@NullMarked
@NamedInterface("coverage")
package io.faultline.advisor.coverage;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
