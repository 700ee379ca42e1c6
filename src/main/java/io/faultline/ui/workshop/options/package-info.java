/// The Options step: the designs side by side under one selected failure.
@NullMarked
package io.faultline.ui.workshop.options;

import org.jspecify.annotations.NullMarked;
