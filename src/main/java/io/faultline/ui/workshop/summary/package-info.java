/// The live recommendation, and the dialogs that explain a design on request.
@NullMarked
package io.faultline.ui.workshop.summary;

import org.jspecify.annotations.NullMarked;
