/// Commands with blanks on the lab and incident pages, and the list of those that the course has taught.
@NullMarked
package io.faultline.ui.lab.commands;

import org.jspecify.annotations.NullMarked;
