/// Retrying a step or a past moment, and the page that lists and compares the tries of an attempt.
@NullMarked
package io.faultline.ui.lab.tries;

import org.jspecify.annotations.NullMarked;
