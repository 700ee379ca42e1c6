package io.faultline.ui.advisor.text;

import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Told;
import io.faultline.report.text.ScenarioTerms;
import java.util.Map;
import java.util.stream.Collectors;

/// What a workload is, in words.
public final class WorkloadWords {

    private WorkloadWords() {}

    /// `Host failure (RTO 5 min); Host maintenance (no downtime)`.
    public static String needs(Map<Need, Demand> demands) {
        return demands.values().stream()
                .filter(demand -> demand.wanted() == Told.YES)
                .map(demand -> ScenarioTerms.title(demand.need()) + " (" + Wording.asked(demand) + ")")
                .collect(Collectors.joining("; "));
    }
}
