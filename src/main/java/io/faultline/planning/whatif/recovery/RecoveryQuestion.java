package io.faultline.planning.whatif.recovery;

import io.faultline.advisor.LinkSizing;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfQuestion;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import java.util.List;
import java.util.Optional;

/// The question of the RPO and RTO page.
public final class RecoveryQuestion implements WhatIfQuestion<RecoveryAnswer> {

    private static final WhatIfValues EXAMPLE = WhatIfValues.parse("data=2&changes=200&peak=15&peak-duration=30"
            + "&link=100&frequency=5min&rpo=30&site-rto=30&host-rto=10&decision=15&failover=1&boot=45");

    @Override
    public List<WhatIfOption> options() {
        return RecoveryOptions.ALL;
    }

    @Override
    public WhatIfValues example() {
        return EXAMPLE;
    }

    @Override
    public RecoveryAnswer answer(WhatIfValues values, WhatIfRules rules) {
        RecoveryCase entered = RecoveryCaseReader.read(values).withSamples(rules.samples());
        var replication = new ReplicationAssessment(entered, rules);
        JudgedFailure hostFailure = JudgedFailure.ofHost(entered, rules);
        FailureRto host = new DowntimeAssessment(entered, hostFailure, other -> JudgedFailure.ofHost(other, rules))
                .rto(entered.hostRto());
        FailureRto site = new DowntimeAssessment(
                        entered, replication.failure, other -> JudgedFailure.ofSite(other, rules))
                .rto(entered.siteRto());
        var headline = new RecoveryHeadline(entered, replication, hostFailure, host, site);
        return new RecoveryAnswer(
                entered,
                RecoveryReadings.of(entered, values),
                LinkSizing.peakContradiction(entered.stated()).orElseGet(headline::text),
                assumptions(entered, replication.link)
                        + values.describeUnused(
                                entered.peakBytesPerSecond().isEmpty()
                                        ? List.of(RecoveryOptions.PEAK_DURATION)
                                        : List.of()),
                headline.trace().stream().map(rules::toCheck).toList(),
                replication.frequencies,
                replication.selected,
                replication.link,
                host,
                site);
    }

    private static String assumptions(RecoveryCase entered, LinkFigures link) {
        if (entered.asksAboutHostRto() && !entered.asksAboutReplication() && !entered.asksAboutSiteRto()) {
            return "Assumes an unplanned failure in a failover cluster with the default heartbeat settings.";
        }
        String share =
                link.estimate().isPresent() ? "the whole link" : "a link with " + link.headroomPercent() + "% headroom";
        String writes = "";
        if (entered.samples().isPresent()) {
            writes = ", the measured writes unless you enter a peak";
        } else if (entered.peakBytesPerSecond().isEmpty()) {
            writes = ", steady writes";
        } else if (entered.hasWrites() && !entered.statesAny(ScenarioField.AVERAGE_WRITES)) {
            writes = entered.peakDuration().isPresent() ? ", one peak a day" : ", a constant peak";
        }
        return "Assumes a failover cluster, " + share + writes + ", no compression and no protocol overhead."
                + (entered.dataBytes().isPresent() ? " 1 TB is 1,024 GB." : "");
    }

    @Override
    public WhatIfValues valuesOf(Scenario scenario) {
        return RecoveryValues.of(scenario);
    }

    @Override
    public List<String> omissionsOf(Scenario scenario) {
        return ReplicatedGroups.of(scenario).omissions();
    }

    @Override
    public WhatIfRules rulesFor(DesignResult design, WhatIfRules rules) {
        return rules.withSamples(RecoveryValues.samples(design));
    }

    @Override
    public WhatIfValues valuesOf(DesignResult design) {
        return RecoveryValues.of(design);
    }

    @Override
    public Optional<String> deviationFrom(DesignResult design, WhatIfRules rules) {
        return DesignDeviation.describe(design, answer(valuesOf(design), rulesFor(design, rules)));
    }

    @Override
    public DesignEdits changes(WhatIfValues before, WhatIfValues after) {
        return RecoveryEdits.between(RecoveryCaseReader.read(before), RecoveryCaseReader.read(after));
    }
}
