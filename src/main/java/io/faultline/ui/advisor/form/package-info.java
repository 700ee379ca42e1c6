/// Opens and saves scenario files.
@NullMarked
package io.faultline.ui.advisor.form;

import org.jspecify.annotations.NullMarked;
