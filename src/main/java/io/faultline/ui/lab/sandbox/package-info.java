/// The sandbox's own actions: Reset, Repair all, and opening and saving a blueprint with its script.
@NullMarked
package io.faultline.ui.lab.sandbox;

import org.jspecify.annotations.NullMarked;
