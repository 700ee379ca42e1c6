/// The command `audit`, which compares existing clusters with a policy.
@NullMarked
package io.faultline.cli.audit;

import org.jspecify.annotations.NullMarked;
