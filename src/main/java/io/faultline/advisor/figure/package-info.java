/// Labels and formats the figures of design facts, for rule messages and traces.
@NullMarked
package io.faultline.advisor.figure;

import org.jspecify.annotations.NullMarked;
