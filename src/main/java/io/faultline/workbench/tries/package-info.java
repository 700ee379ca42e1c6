/// How the tries of an attempt follow each other, and what Undo can return to.
@NullMarked
@NamedInterface("tries")
package io.faultline.workbench.tries;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
