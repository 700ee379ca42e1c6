/// Passes new pages through the work gate, and shows the busy page. Start at [PageAdmission].
@NullMarked
package io.faultline.ui.admission;

import org.jspecify.annotations.NullMarked;
