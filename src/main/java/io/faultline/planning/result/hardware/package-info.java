/// The hosts and storage of a design, and how much of them it uses.
@NullMarked
@NamedInterface("hardware")
package io.faultline.planning.result.hardware;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
