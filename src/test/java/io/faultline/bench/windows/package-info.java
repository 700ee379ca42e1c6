/// Installs an archive with a JDK for Windows in a temporary Wine prefix. Start at [WinePrefix].
@NullMarked
package io.faultline.bench.windows;

import org.jspecify.annotations.NullMarked;
