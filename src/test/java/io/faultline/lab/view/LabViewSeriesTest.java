package io.faultline.lab.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.blueprint.Blueprints;
import io.faultline.fabric.state.FabricState;
import io.faultline.kernel.SimTime;
import org.junit.jupiter.api.Test;

class LabViewSeriesTest {
    @Test
    void reusedValuesEqualThoseOfANewView() {
        var series = new LabViewSeries();
        for (String blueprint : Blueprints.names()) {
            FabricState state = Blueprints.shipped(blueprint).state();
            Object hosts = series.next(state, SimTime.ZERO).get("hosts");
            for (int hours = 0; hours < 3; hours++) {
                SimTime now = SimTime.ofSeconds(3_600.0 * hours);
                var values = series.next(state, now);

                assertThat(values).isEqualTo(LabView.of(state, now).values());
                assertThat(values.get("hosts")).isSameAs(hosts);
            }
        }
    }
}
