/// An independent audit of the advisor. It draws customers, reads the JSON of `advise --prove`, and recalculates each
/// design with plain arithmetic. It imports nothing from the product, which `DesignAuditTest` enforces.
@NullMarked
package io.faultline.audit;

import org.jspecify.annotations.NullMarked;
