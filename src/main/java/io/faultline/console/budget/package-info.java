/// The limits on a script's work and on the memory that a console holds. Start at [Budget].
@NullMarked
package io.faultline.console.budget;

import org.jspecify.annotations.NullMarked;
