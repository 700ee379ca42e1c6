/// The decision record as a Word document. Only this package uses Apache POI.
@NamedInterface("word")
@NullMarked
package io.faultline.planning.report.word;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
