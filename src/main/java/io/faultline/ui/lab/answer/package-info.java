/// The input fields of number, choice and text questions.
@NullMarked
package io.faultline.ui.lab.answer;

import org.jspecify.annotations.NullMarked;
