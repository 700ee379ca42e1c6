/// The Requirements step of the Advisor and of a workshop.
@NullMarked
package io.faultline.ui.workshop.requirements;

import org.jspecify.annotations.NullMarked;
