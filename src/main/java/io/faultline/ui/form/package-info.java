/// Declarative forms. A `FormSpec` lists fields and checks, and `FormValues` evaluates input against it without a
/// UI. `FormPanel` shows a form in a page, and `FormModal` shows it in a dialog.
@NullMarked
package io.faultline.ui.form;

import org.jspecify.annotations.NullMarked;
