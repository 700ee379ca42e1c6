/// The Settings tab of a class: its name, staff and state, and its copy for the next term.
@NullMarked
package io.faultline.ui.course.settings;

import org.jspecify.annotations.NullMarked;
