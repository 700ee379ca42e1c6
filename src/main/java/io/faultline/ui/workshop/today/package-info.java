/// The Today step of the Advisor and of a workshop.
@NullMarked
package io.faultline.ui.workshop.today;

import org.jspecify.annotations.NullMarked;
