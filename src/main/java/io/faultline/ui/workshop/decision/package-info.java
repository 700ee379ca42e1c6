/// The Decision step of the Advisor and of a workshop.
@NullMarked
package io.faultline.ui.workshop.decision;

import org.jspecify.annotations.NullMarked;
