/// The last step of the Advisor and of a workshop. Start at [DecisionStep].
@NullMarked
package io.faultline.ui.workshop.decision;

import org.jspecify.annotations.NullMarked;
