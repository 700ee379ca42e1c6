/// The incident catalog and what a seed draws from it. The format is described in `src/docs/incident-format.md`.
@NullMarked
@NamedInterface("incident")
package io.faultline.lab.incident;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
