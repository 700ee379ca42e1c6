package io.faultline.ui.advisor.text;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.FieldType;
import io.faultline.advisor.Need;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Told;
import io.faultline.advisor.Workload;
import io.faultline.report.text.ScenarioTerms;
import io.faultline.units.Plural;
import java.util.ArrayList;
import java.util.List;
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

    /// `SQL Server, writes 2 MB/s, 64 GB of memory; Site failure (RPO 30 s)`.
    public static String all(Workload one) {
        List<String> parts = new ArrayList<>(List.of(ScenarioTerms.kind(one.kind())));
        one.vms().optional().ifPresent(count -> parts.add(Plural.of(count, "VM")));
        if (one.writes() instanceof Answer.Known<Long>(Long bytes)) {
            parts.add("writes " + QuantityFormat.format(FieldType.WRITE_RATE, bytes));
        }
        if (one.memory() instanceof Answer.Known<Long>(Long bytes)) {
            parts.add(QuantityFormat.format(ScenarioField.VM_MEMORY.type(), bytes) + " of memory");
        }
        if (one.applicationReplication() == Told.YES) {
            parts.add("application-level replication");
        }
        var needs = needs(one.demands());
        return String.join(", ", parts) + (needs.isEmpty() ? "" : "; " + needs);
    }
}
