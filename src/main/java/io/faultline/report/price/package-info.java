/// A bill of materials as rows with one editable price each.
@NullMarked
package io.faultline.report.price;

import org.jspecify.annotations.NullMarked;
