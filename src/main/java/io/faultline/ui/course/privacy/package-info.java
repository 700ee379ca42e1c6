/// Exporting and deleting a learner's data, and deleting a class.
@NullMarked
package io.faultline.ui.course.privacy;

import org.jspecify.annotations.NullMarked;
