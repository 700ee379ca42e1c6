/// What a learner sees of an exam's time limit, on every page on which an exam is answered.
@NullMarked
package io.faultline.ui.exam;

import org.jspecify.annotations.NullMarked;
