/// The advisor: from a scenario or an inventory to designs, their simulation, runbooks, records and workshops.
///
/// Each sub-package is a module with its own allowed dependencies. Start at [io.faultline.planning.search.Assessor].
@NullMarked
package io.faultline.planning;

import org.jspecify.annotations.NullMarked;
