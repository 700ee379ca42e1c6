/// Memory accounting for scripts: an estimate of what a console holds, and the limit on it. Start at [ConsoleMemory].
@NullMarked
package io.faultline.console.memory;

import org.jspecify.annotations.NullMarked;
