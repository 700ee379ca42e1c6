/// The Today step: the findings and the capacity of the present environment, its import and its VMs.
@NullMarked
package io.faultline.ui.workshop.today;

import org.jspecify.annotations.NullMarked;
