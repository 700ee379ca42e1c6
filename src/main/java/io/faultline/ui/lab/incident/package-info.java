/// The parts of the incident page, which shows only what Windows would: ticket, status, event log and clock.
@NullMarked
package io.faultline.ui.lab.incident;

import org.jspecify.annotations.NullMarked;
