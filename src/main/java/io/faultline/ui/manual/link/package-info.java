/// The link from each page of the application to its section of the manual.
@NullMarked
package io.faultline.ui.manual.link;

import org.jspecify.annotations.NullMarked;
