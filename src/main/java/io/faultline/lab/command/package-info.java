/// The blanks of the commands in a lab's text.
@NullMarked
@NamedInterface("command")
package io.faultline.lab.command;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
