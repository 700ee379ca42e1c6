/// The advisor's screen: a founding scenario or a short form, and the answer to it. Route `advisor`.
///
/// No judgement is made here: all of it comes from [io.faultline.planning.result.Assessment] and its simulation, which
/// pages share through [io.faultline.planning.workshop.analysis.ScenarioAnalyses]. Start at [AdvisorView].
@NullMarked
package io.faultline.ui.advisor;

import org.jspecify.annotations.NullMarked;
