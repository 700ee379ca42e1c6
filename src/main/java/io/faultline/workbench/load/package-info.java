/// Decides when the server is overloaded, and runs the tasks of exams before those of other attempts.
@NullMarked
package io.faultline.workbench.load;

import org.jspecify.annotations.NullMarked;
