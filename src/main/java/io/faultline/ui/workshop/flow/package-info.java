/// The state, frame and controls that the four steps of the Advisor and of a workshop share.
@NullMarked
package io.faultline.ui.workshop.flow;

import org.jspecify.annotations.NullMarked;
