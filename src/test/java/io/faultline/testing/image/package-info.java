/// Writes screenshots as small PNG and GIF files.
@NullMarked
package io.faultline.testing.image;

import org.jspecify.annotations.NullMarked;
