/// Tests that follow a user across pages without a browser. They extend [io.faultline.ui.flows.BrowserlessFlow].
@NullMarked
package io.faultline.ui.flows;

import org.jspecify.annotations.NullMarked;
