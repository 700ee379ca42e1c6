/// Prints a run, its events and its final state as the JSON of `simulate`.
@NullMarked
@NamedInterface("json")
package io.faultline.rehearsal.json;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
