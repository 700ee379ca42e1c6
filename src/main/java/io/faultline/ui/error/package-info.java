/// The pages for requests that fail before they reach a view.
@NullMarked
package io.faultline.ui.error;

import org.jspecify.annotations.NullMarked;
