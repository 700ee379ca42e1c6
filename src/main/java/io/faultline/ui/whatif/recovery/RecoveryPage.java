package io.faultline.ui.whatif.recovery;

import com.vaadin.flow.component.dependency.StyleSheet;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.recovery.RecoveryAnswer;
import io.faultline.planning.whatif.recovery.RecoveryOptions;
import io.faultline.planning.whatif.recovery.RecoveryQuestion;
import io.faultline.planning.whatif.recovery.ReplicaAgeCurve;
import io.faultline.ui.advisor.element.Pieces;
import io.faultline.ui.whatif.WhatIfForm;
import io.faultline.ui.whatif.WhatIfHost;
import io.faultline.ui.whatif.WhatIfPage;
import io.faultline.units.Units;

/// The RPO and RTO page.
@StyleSheet("what-if-recovery.css")
public final class RecoveryPage extends WhatIfPage<RecoveryAnswer> {

    private final FrequencyBars frequencies =
            new FrequencyBars(choice -> edit(values -> values.with(RecoveryOptions.FREQUENCY, choice.value())));
    private final Div age = Pieces.div("replica-age");
    private final LinkFigureList figures = new LinkFigureList();
    private final RtoBar hostFailure = new RtoBar("Host failure");
    private final RtoBar siteFailure = new RtoBar("Site failure");

    private final Span staleReplica =
            Pieces.span("down", "Over this link, there is no current replica to fail over to.");

    public RecoveryPage(WhatIfHost host) {
        super(WhatIfTopic.RECOVERY, new RecoveryQuestion(), host);
        WhatIfForm form = form();
        form.add(
                WhatIfForm.group(
                        "Hyper-V Replica",
                        form.text(RecoveryOptions.DATA),
                        form.text(RecoveryOptions.CHANGES),
                        form.text(RecoveryOptions.PEAK),
                        form.text(RecoveryOptions.PEAK_DURATION),
                        form.text(RecoveryOptions.LINK)),
                WhatIfForm.group(
                        "Targets",
                        form.text(RecoveryOptions.RPO),
                        form.text(RecoveryOptions.SITE_RTO),
                        form.text(RecoveryOptions.HOST_RTO)),
                WhatIfForm.group(
                        "Recovery times",
                        form.text(RecoveryOptions.DECISION),
                        form.text(RecoveryOptions.FAILOVER),
                        form.text(RecoveryOptions.BOOT)),
                form.more(
                        RecoveryOptions.MORE,
                        form.select(RecoveryOptions.WINDOWS, "Default"),
                        form.text(RecoveryOptions.RESILIENCY_PERIOD),
                        form.text(RecoveryOptions.HOST_VMS),
                        form.text(RecoveryOptions.SITE_VMS),
                        form.text(RecoveryOptions.CONCURRENT_STARTS)));
        result().add(
                        Pieces.div("flow-card rpo-card", frequencies, age, figures),
                        Pieces.div(
                                "flow-card rto-card",
                                Pieces.div("flow-heading", new H2("Worst-case RTO"), staleReplica),
                                hostFailure,
                                siteFailure));
    }

    @Override
    protected void render(RecoveryAnswer answer) {
        frequencies.show(answer);
        age.removeAll();
        answer.link()
                .ageCurve()
                .ifPresentOrElse(
                        curve -> showAge(answer, curve),
                        () -> age.add(
                                new H2("Replica age"),
                                Pieces.div("age-missing", Pieces.span("dim", LinkFigureList.missing(answer, false)))));
        figures.show(answer);
        hostFailure.show(answer.host());
        siteFailure.show(answer.site());
        staleReplica.setVisible(answer.link().neverCatchesUp());
    }

    private void showAge(RecoveryAnswer answer, ReplicaAgeCurve curve) {
        age.add(
                new H2(ageHeading(curve)),
                new ReplicaAgeChart(
                        curve,
                        answer.entered().rpo(),
                        Units.bitRate(
                                answer.link().peakBitsPerSecond().orElseThrow().longValue()),
                        answer.link().neverCatchesUp()));
    }

    private static String ageHeading(ReplicaAgeCurve curve) {
        if (curve.measured().isPositive()) {
            return "Replica age over the measured " + Units.duration(curve.measured());
        }
        return curve.peakDuration().isZero() ? "Replica age" : "Replica age through the peak";
    }
}
