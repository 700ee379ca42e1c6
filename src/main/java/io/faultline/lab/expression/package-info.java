/// Compiles the CEL expressions of labs, and checks their limits. It knows nothing about labs themselves.
@NullMarked
package io.faultline.lab.expression;

import org.jspecify.annotations.NullMarked;
