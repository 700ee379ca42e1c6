/// The results view: what a class got wrong, by technology and in each assignment, and one question for a projector.
@NullMarked
package io.faultline.ui.course.results;

import org.jspecify.annotations.NullMarked;
