package io.faultline.planning.result.diagram;
import java.util.Optional;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.Technology;
import io.faultline.planning.result.AssessmentSummary;
import io.faultline.planning.result.ComparedDesigns;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.diagram.FailureEffect.Status;
import io.faultline.planning.workshop.link.Founding;
import io.faultline.ui.advisor.AnswerFixture;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureEffectTest {

    private static final String SAN =
            "\nhave: { hosts: 2, sharedStorage: yes, witness: yes, secondSite: yes, azure: no,"
                    + " betweenSites: 1Gbit/s, writes: 2MB/s }";

    @Test
    void aClusterOnOneArrayCoversAHostButNotTheArrayOrTheSite() {
        DesignResult cluster = design("needs: { unplannedHostFailure: yes }" + SAN, Technology.FAILOVER_CLUSTERING);

        assertThat(FailedPart.mostSevereRequired(cluster)).isEqualTo(FailedPart.HOST);
        assertThat(FailureEffect.of(cluster, FailedPart.HOST).requirement())
                .isPresent()
                .isEqualTo(cluster.requirement(Need.UNPLANNED_HOST_FAILURE));
        assertThat(List.of(FailedPart.STORAGE, FailedPart.SITE))
                .map(part -> FailureEffect.of(cluster, part))
                .allSatisfy(effect -> {
                    assertThat(effect.text()).startsWith("Not covered. All VMs");
                    assertThat(effect.requirement()).isEmpty();
                });
        assertThat(FailureEffect.of(cluster, FailedPart.WAN_LINK).text()).contains("has no WAN link");
    }

    @Test
    void replicasRunAfterTheSiteOrItsArrayFails() {
        DesignResult replicated =
                design("needs: { unplannedHostFailure: yes, siteDisaster: yes }" + SAN, Technology.HYPER_V_REPLICA);

        assertThat(FailedPart.mostSevereRequired(replicated)).isEqualTo(FailedPart.SITE);
        assertThat(FailedPart.values())
                .filteredOn(part -> FailureEffect.of(replicated, part).failedOver())
                .containsExactly(FailedPart.STORAGE, FailedPart.SITE);
        assertThat(FailureEffect.of(replicated, FailedPart.STORAGE).text())
                .isEqualTo("All VMs stop until they are failed over to their replicas.");
        assertThat(replicated.notCovered()).containsExactly("data corruption");
        assertThat(FailureEffect.of(replicated, FailedPart.WAN_LINK).status()).isEqualTo(Status.TOLERATED);
    }

    @Test
    void aStandaloneHostFailsOverToTheSecondSiteOnlyWithReplicas() {
        String have =
                "\nhave: { hosts: 1, sharedStorage: no, secondSite: yes, azure: no, betweenSites: 1Gbit/s, writes: 2MB/s }";
        DesignResult replicated = design("needs: { siteDisaster: { rpo: 15m } }" + have, Technology.HYPER_V_REPLICA);
        DesignResult alone =
                design("needs: { storageMoveWithoutDowntime: yes }" + have, Technology.STORAGE_LIVE_MIGRATION);

        assertThat(replicated.notCovered()).containsExactly("data corruption");
        assertThat(FailureEffect.of(replicated, FailedPart.HOST).text())
                .isEqualTo("VMs on this host stop until they are failed over to their replicas.");
        assertThat(alone.notCovered()).contains("host failure");
        assertThat(FailureEffect.of(alone, FailedPart.HOST).status()).isEqualTo(Status.NOT_COVERED);
    }

    @Test
    void aPoolToleratesADrive() {
        DesignResult pool = designs(Founding.NO_SAN.scenario()).getFirst();

        assertThat(FailedPart.mostSevereRequired(pool)).isEqualTo(FailedPart.STORAGE);
        assertThat(FailureEffect.of(pool, FailedPart.STORAGE).status()).isEqualTo(Status.TOLERATED);
    }

    @Test
    void aStretchClusterLosesNoDataButDependsOnItsLink() {
        DesignResult stretched = design("""
                needs: { siteDisaster: { rpo: 0s, rto: 6m } }
                have: { hosts: 2, sharedStorage: yes, secondSite: yes, secondSiteHosts: 2, roundTrip: 2ms, decision: 30m }
                """, Technology.STRETCHED_CLUSTER);

        assertThat(FailureEffect.of(stretched, FailedPart.SITE).text()).contains("RPO 0 s");
        assertThat(FailureEffect.of(stretched, FailedPart.WAN_LINK).status()).isEqualTo(Status.NOT_COVERED);
    }

    @Test
    void theFirstAndTheSelectedDesignAreAlwaysCompared() {
        List<DesignResult> sizes =
                Collections.nCopies(4, designs(Founding.NO_SAN.scenario()).getFirst());

        assertThat(ComparedDesigns.of(sizes, 0, false))
                .isEqualTo(new ComparedDesigns(List.of(0), List.of(), List.of(1, 2, 3), Optional.empty()));
        assertThat(ComparedDesigns.of(sizes, 2, false).cards()).containsExactly(0, 2);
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
