/// The wording that the advisor's pages and the decision record share.
@NullMarked
@NamedInterface("text")
package io.faultline.planning.report.text;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
