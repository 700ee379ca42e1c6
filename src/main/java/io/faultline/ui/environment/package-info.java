/// Shows the failures of an imported environment, and plays an injected failure for a group. Pages share the
/// simulation through `FailureSweeps`. Start at [FailureComparison] and [FailurePlayback].
@NullMarked
package io.faultline.ui.environment;

import org.jspecify.annotations.NullMarked;
