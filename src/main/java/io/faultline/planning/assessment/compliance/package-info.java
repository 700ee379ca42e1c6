/// Sorts what the design rules report into one row for each limit of a policy. The rules decide; a result that rests
/// on an assumed figure is Unknown. Start at [ComplianceBuilder].
@NullMarked
@NamedInterface("compliance")
package io.faultline.planning.assessment.compliance;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
