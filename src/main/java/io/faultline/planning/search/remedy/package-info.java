/// Sizes the remedy that a design rule names, as alternative changes with the preferred one first.
@NullMarked
package io.faultline.planning.search.remedy;

import org.jspecify.annotations.NullMarked;
