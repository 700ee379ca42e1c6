/// Encodes a scenario, the selected design and a decision in a URL.
@NullMarked
@NamedInterface("link")
package io.faultline.planning.workshop.link;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
