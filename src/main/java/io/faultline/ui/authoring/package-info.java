/// The pages on which instructors write their own labs. Start at [io.faultline.ui.authoring.OwnLabsView].
@NullMarked
package io.faultline.ui.authoring;

import org.jspecify.annotations.NullMarked;
