/// The rules of earlier releases, and which rules have taken their place.
@NullMarked
@NamedInterface("history")
package io.faultline.advisor.history;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
