package io.faultline.planning.result.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.AnswerFixture;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FailedPartTest {

    private static final String SAN =
            "\nhave: { hosts: 2, sharedStorage: yes, witness: yes, secondSite: yes, azure: no,"
                    + " betweenSites: 1Gbit/s, writes: 2MB/s }";

    @Test
    void aClusterOnOneArrayCoversAHostButNotTheArrayOrTheSite() {
        DesignResult cluster = design("needs: { unplannedHostFailure: yes }" + SAN, Technology.FAILOVER_CLUSTERING);

        assertThat(FailedPart.mostSevereRequired(cluster)).isEqualTo(FailedPart.HOST);
        assertThat(cluster.notCovered()).containsExactly("SAN failure", "site failure", "data corruption");
        assertThat(FailedPart.WAN_LINK.existsIn(cluster)).isFalse();
    }

    @Test
    void replicasCoverTheSiteAndItsArray() {
        DesignResult replicated =
                design("needs: { unplannedHostFailure: yes, siteDisaster: yes }" + SAN, Technology.HYPER_V_REPLICA);

        assertThat(FailedPart.mostSevereRequired(replicated)).isEqualTo(FailedPart.SITE);
        assertThat(replicated.notCovered()).containsExactly("data corruption");
    }

    @Test
    void aStandaloneHostFailsOverToTheSecondSiteOnlyWithReplicas() {
        String have =
                "\nhave: { hosts: 1, sharedStorage: no, secondSite: yes, azure: no, betweenSites: 1Gbit/s, writes: 2MB/s }";
        DesignResult replicated = design("needs: { siteDisaster: { rpo: 15m } }" + have, Technology.HYPER_V_REPLICA);
        DesignResult alone =
                design("needs: { storageMoveWithoutDowntime: yes }" + have, Technology.STORAGE_LIVE_MIGRATION);

        assertThat(replicated.notCovered()).containsExactly("data corruption");
        assertThat(alone.notCovered()).contains("host failure");
    }

    @Test
    void aPoolOpensWithAStorageFailure() {
        DesignResult pool = designs(Founding.NO_SAN.scenario()).getFirst();

        assertThat(FailedPart.mostSevereRequired(pool)).isEqualTo(FailedPart.STORAGE);
    }

    @Test
    void theFirstAndTheSelectedDesignAreAlwaysCompared() {
        List<DesignResult> sizes =
                Collections.nCopies(4, designs(Founding.NO_SAN.scenario()).getFirst());

        assertThat(ComparedDesigns.of(sizes, 0, false))
                .isEqualTo(new ComparedDesigns(List.of(0), List.of(), List.of(1, 2, 3), Optional.empty()));
        assertThat(ComparedDesigns.of(sizes, 2, false).columns()).containsExactly(0, 2);
        assertThat(ComparedDesigns.of(sizes, 3, true))
                .isEqualTo(new ComparedDesigns(List.of(0, 1, 3), List.of(2), List.of(1, 2), Optional.of(1)));
    }

    private static List<DesignResult> designs(Scenario scenario) {
        return AssessmentSummary.of(
                        AnswerFixture.calculated(scenario).analysis().designs())
                .designs();
    }

    private static DesignResult design(String yaml, Technology technology) {
        return designs(AnswerFixture.scenario(yaml)).stream()
                .filter(design -> design.design().technologies().contains(technology))
                .findFirst()
                .orElseThrow();
    }
}
