/// The definitions of the lab page's wizards: their fields, and the console commands that follow from the input.
/// Menu actions refer to them, and `forms.WizardDialog` shows them.
@NullMarked
package io.faultline.ui.lab.wizards;

import org.jspecify.annotations.NullMarked;
