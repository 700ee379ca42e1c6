/// The price list that all designs share, and their totals.
@NullMarked
package io.faultline.ui.workshop.price;

import org.jspecify.annotations.NullMarked;
