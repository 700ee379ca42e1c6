/// Measured write rates, and the logs in which periodic replication sends writes over a link.
@NullMarked
@NamedInterface("writes")
package io.faultline.advisor.writes;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
