/// Plays and validates the incidents of a catalog.
@NullMarked
@NamedInterface("incident")
package io.faultline.rehearsal.incident;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
