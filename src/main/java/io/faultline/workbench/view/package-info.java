/// What one viewer may see of an attempt. Lab and result pages only render a [io.faultline.workbench.view.LearnerView].
@NullMarked
@NamedInterface("view")
package io.faultline.workbench.view;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
