/// Fact model 4: the figures of a design, and the terms in which a design rule reports on them. Rules import these
/// types, so members are only ever added.
@NullMarked
@NamedInterface("facts")
package io.faultline.advisor.facts;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
