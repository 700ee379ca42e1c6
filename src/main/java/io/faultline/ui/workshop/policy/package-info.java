/// The table of compliance with the policy, and the rule behind each of its rows.
@NullMarked
package io.faultline.ui.workshop.policy;

import org.jspecify.annotations.NullMarked;
