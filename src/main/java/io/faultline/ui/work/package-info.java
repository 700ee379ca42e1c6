/// How pages use the [io.faultline.coordination.gate.WorkGate]: they repeat refused work, and cancel it when they
/// close.
@NullMarked
package io.faultline.ui.work;

import org.jspecify.annotations.NullMarked;
