/// Announcements and help requests on a learner's pages, and the controls that the staff's side shares with them.
@NullMarked
package io.faultline.ui.messages;

import org.jspecify.annotations.NullMarked;
