/// The Requirements step, its dialogs, and the fields that save a scenario's values on change.
@NullMarked
package io.faultline.ui.workshop.requirements;

import org.jspecify.annotations.NullMarked;
