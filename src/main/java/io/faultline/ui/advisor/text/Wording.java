package io.faultline.ui.advisor.text;

import io.faultline.advisor.Answer;
import io.faultline.advisor.Demand;
import io.faultline.advisor.Need;
import io.faultline.advisor.Told;
import io.faultline.planning.result.verdict.ScenarioTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/// What the page calls needs, demands and fits.
public final class Wording {

    private Wording() {}

    /// The line below a need: what was asked of it.
    public static String asked(Demand demand) {
        List<String> parts = new ArrayList<>();
        if (demand.rpo() instanceof Answer.Known<Duration>(Duration loss)) {
            parts.add("RPO " + (loss.isZero() ? "0" : QuantityFormat.duration(loss)));
        }
        if (demand.rto() instanceof Answer.Known<Duration>(Duration back)) {
            parts.add("RTO " + QuantityFormat.duration(back));
        }
        if (!parts.isEmpty()) {
            return String.join(", ", parts);
        }
        return switch (demand.need()) {
            case PLANNED_HOST_MAINTENANCE, STORAGE_MOVE_WITHOUT_DOWNTIME -> "no downtime";
            case UNPLANNED_HOST_FAILURE, SITE_DISASTER, PLANNED_SITE_MOVE -> "no RPO or RTO specified";
            case NO_EXTERNAL_SAN -> "required";
        };
    }

    public static String told(Told told) {
        return switch (told) {
            case YES -> "Yes";
            case NO -> "No";
            case UNKNOWN -> "Unknown";
        };
    }

    public static String needs(Map<Need, Demand> demands) {
        return demands.values().stream()
                .filter(demand -> demand.wanted() == Told.YES)
                .map(demand -> ScenarioTerms.title(demand.need()) + " (" + Wording.asked(demand) + ")")
                .collect(Collectors.joining("; "));
    }

    public static String title(Object name) {
        return StringUtils.capitalize(name.toString());
    }
}
