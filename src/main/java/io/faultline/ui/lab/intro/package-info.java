/// The three-step introduction that the start page opens in a sandbox.
@NullMarked
package io.faultline.ui.lab.intro;

import org.jspecify.annotations.NullMarked;
