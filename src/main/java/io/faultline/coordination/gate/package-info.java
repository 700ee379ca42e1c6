/// Admission, ordering, budgets and cancellation of all expensive work on one server. Start at
/// [io.faultline.coordination.gate.WorkGate]; the limits are in [io.faultline.coordination.gate.WorkKind].
@NullMarked
@NamedInterface("gate")
package io.faultline.coordination.gate;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
