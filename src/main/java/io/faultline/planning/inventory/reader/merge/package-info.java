/// Merges the rows of an inventory that describe the same VM.
@NullMarked
package io.faultline.planning.inventory.reader.merge;

import org.jspecify.annotations.NullMarked;
