package io.faultline.planning.workshop;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.whatif.WhatIfTopic;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.planning.workshop.link.ScenarioLink;
import io.faultline.testing.SharedAssessments;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@NullMarked
class WhatIfChangeTest {

    /// Several examples name no processors or link, so their designs open an incomplete form.
    @ParameterizedTest
    @EnumSource(Founding.class)
    void everyDesignOpensUnchangedAndCanTakeTheValuesOfTheWorkedExample(Founding example) {
        for (DesignResult design : SharedAssessments.of(example.scenario()).allDesigns()) {
            for (WhatIfTopic topic : WhatIfTopic.values()) {
                if (WhatIfSelection.appliesTo(topic, design)) {
                    check(example.scenario(), design, topic);
                }
            }
        }
    }

    private static void check(Scenario scenario, DesignResult design, WhatIfTopic topic) {
        WhatIfValues values = topic.question().valuesOf(design);
        var page = new WhatIfSelection(topic, "", values);
        assertThat(WhatIfSelection.parse(page.text())).contains(page);
        assertThat(WhatIfChange.of(page, design).isEmpty()).isTrue();

        WhatIfChange change = WhatIfChange.of(page.withValues(topic.question().example()), design);
        Scenario edited = change.edits().applyTo(scenario);
        assertThat(change.isEmpty()).as("%s of %s", topic, design.name()).isFalse();
        assertThat(ScenarioLink.read(ScenarioLink.of(edited))).isEqualTo(edited);
    }
}
