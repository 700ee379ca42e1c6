/// Summarizes an imported or typed environment as it is today. A value that nobody stated never becomes a finding.
@NullMarked
@NamedInterface("overview")
package io.faultline.environment.overview;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
