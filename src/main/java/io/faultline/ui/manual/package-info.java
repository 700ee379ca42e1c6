/// The manual at `/help`: plain HTML without a Vaadin session, rendered once from the Markdown files in the jar.
/// Start at [ManualController].
@NullMarked
package io.faultline.ui.manual;

import org.jspecify.annotations.NullMarked;
