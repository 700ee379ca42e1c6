/// Dialogs that ask before a line is typed, and tables that help to choose. They do not know who opens them. Start at
/// [io.faultline.ui.lab.forms.WizardDialog].
@NullMarked
package io.faultline.ui.lab.forms;

import org.jspecify.annotations.NullMarked;
