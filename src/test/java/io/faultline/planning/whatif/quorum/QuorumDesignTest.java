package io.faultline.planning.whatif.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.advisor.Advisor;
import io.faultline.advisor.Finding;
import io.faultline.advisor.Need;
import io.faultline.advisor.Scenario;
import io.faultline.advisor.ScenarioField;
import io.faultline.advisor.Technology;
import io.faultline.advisor.facts.QuorumVotes;
import io.faultline.planning.design.Architecture;
import io.faultline.planning.result.DesignResult;
import io.faultline.planning.result.verdict.DesignCondition;
import io.faultline.planning.search.Assessor;
import io.faultline.planning.whatif.DesignEdits;
import io.faultline.planning.whatif.WhatIfRules;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.planning.whatif.quorum.FailureResult.Outcome;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The quorum question and a design agree, in both directions.
@NullMarked
class QuorumDesignTest {

    private static final Assessor ASSESSOR = new Assessor(Advisor.shipped());
    private static final WhatIfRules RULES = WhatIfRules.of(Advisor.shipped());
    private static final QuorumQuestion QUESTION = new QuorumQuestion();
    private static final String SAN = "sharedStorage: yes, ";
    private static final String STRETCHED = SAN + "secondSite: yes, stretched: yes, copiedDisks: yes, ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sharedStorage: yes, hosts: 2, witness: no
            sharedStorage: yes, hosts: 3, witness: yes
            sharedStorage: yes, hosts: 4
            sharedStorage: yes, hosts: 5, witnessKind: disk, windows: 2012
            oneCluster: yes, hosts: 4, capacityDrives: 4, resiliency: two-way mirror, witnessKind: cloud
            sharedStorage: yes, secondSite: yes, stretched: yes, copiedDisks: yes, hosts: 2, secondSiteHosts: 2, witness: no
            sharedStorage: yes, secondSite: yes, stretched: yes, hosts: 4, secondSiteHosts: 2, witness: yes, witnessApart: yes, balancedVotes: yes
            sharedStorage: yes, secondSite: yes, stretched: yes, hosts: 2, secondSiteHosts: 3, witnessKind: cloud
            """)
    void thePageCountsTheVotesOfTheDesign(String have) {
        DesignResult design = recommend(scenario(have));
        QuorumVotes votes = design.facts().stream()
                .filter(QuorumVotes.class::isInstance)
                .map(QuorumVotes.class::cast)
                .findFirst()
                .orElseThrow();

        QuorumAnswer answer = QUESTION.answer(QUESTION.valuesOf(design), RULES);

        FailureResult oneNode = answer.table().rows().getFirst().results().getFirst();
        assertThat(oneNode.outcome()).isEqualTo(Outcome.RUNS);
        assertThat(List.of(
                        oneNode.votes().held(),
                        oneNode.votes().total(),
                        oneNode.votes().needed()))
                .containsExactly(votes.votesAfterNodeFailure(), votes.totalVotes(), votes.requiredVotes());
        assertThat(answer.cluster().isPooled()).isEqualTo(design.hasPool());
        if (answer.cluster().hasTwoRooms()) {
            assertThat(answer.table().rows().subList(1, 3).stream()
                            .mapToInt(row -> row.results().getFirst().votes().held())
                            .min())
                    .hasValue(votes.votesAfterSiteFailure());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hosts: 4                                                   | nodes=4
            hosts: 2, witness: no, sharedStorage: yes                  | nodes=2&storage=san&witness=none
            hosts: 3, witnessKind: cloud, windows: 2022                | nodes=3&windows=2022&witness=cloud
            hosts: 3, oneCluster: yes, capacityDrives: 4               | nodes=3&storage=s2d
            hosts: 3, secondSite: yes, secondSiteHosts: 2              | nodes=3
            hosts: 2, stretched: yes, witness: yes, witnessApart: no   | nodes=2&nodes-b=2&witness-location=room-a
            hosts: 1, stretched: yes, secondSiteHosts: 2, balancedVotes: yes | no-vote=HV03&nodes=1&nodes-b=2
            """)
    void aScenarioGivesOnlyWhatItStates(String have, String query) {
        assertThat(QUESTION.valuesOf(scenario(have)).query()).isEqualTo(query);
    }

    @Test
    void aChangeReachesTheDesignAndComesBack() {
        Scenario scenario = scenario(STRETCHED + "hosts: 2, secondSiteHosts: 2, witness: no");
        WhatIfValues before = QUESTION.valuesOf(recommend(scenario));
        WhatIfValues after =
                before.overriddenBy(WhatIfValues.parse("witness=file-share&witness-location=third&nodes=3&nodes-b=3"));

        DesignEdits edits = QUESTION.changes(before, after.with(QuorumOptions.FAIL, "room-a"));

        assertThat(edits.edits())
                .map(DesignEdits.Edit::description)
                .containsExactly("Witness type: File share witness", "Nodes in room A: 3", "Nodes in room B: 3");
        assertThat(edits.skipped()).isEmpty();
        assertThat(QUESTION.valuesOf(recommend(edits.applyTo(scenario)))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource({"witness: no, true", "witnessKind: cloud, false"})
    void anotherTypeOfAProposedWitnessIsStillARequiredChange(String witness, boolean proposed) {
        Scenario scenario = scenario(SAN + "hosts: 2, " + witness);
        WhatIfValues before = QUESTION.valuesOf(recommend(scenario));

        DesignResult design = recommend(QUESTION.changes(before, before.with(QuorumOptions.WITNESS, "file-share"))
                .applyTo(scenario));

        assertThat(QUESTION.valuesOf(design).get(QuorumOptions.WITNESS)).contains("file-share");
        assertThat(design.design().values().isProposed(ScenarioField.WITNESS)).isEqualTo(proposed);
        assertThat(design.advice().findings(Finding.About.CONTRADICTION)).isEmpty();
    }

    @Test
    void thePageSaysThatItShowsAPoolAtEachSiteAsASan() {
        DesignResult pooled = ASSESSOR.assess(
                Scenario.of(
                        "test.yaml",
                        "format: faultline/scenario/1\nneeds: {siteDisaster: yes, noExternalSan: yes}"
                                + "\nhave: {hosts: 2, secondSite: yes, secondSiteHosts: 2, roundTrip: 3ms}"),
                new Architecture(
                        Map.of(
                                Need.SITE_DISASTER,
                                Technology.STRETCHED_CLUSTER,
                                Need.NO_EXTERNAL_SAN,
                                Technology.STORAGE_SPACES_DIRECT),
                        true));

        assertThat(QUESTION.deviationFrom(pooled, RULES).orElseThrow()).contains("an S2D pool at each site");
        assertThat(QUESTION.deviationFrom(recommend(scenario(STRETCHED + "hosts: 2")), RULES))
                .isEmpty();
    }

    @Test
    void whatAScenarioCannotExpressIsNamed() {
        WhatIfValues before = WhatIfValues.parse("nodes=2&nodes-b=2&witness=file-share");

        DesignEdits edits = QUESTION.changes(
                before,
                before.overriddenBy(WhatIfValues.parse("witness-location=cluster&preferred-site=room-a&storage=s2d")));

        assertThat(edits.edits()).isEmpty();
        assertThat(edits.skipped()).containsExactly("Witness location", "Preferred site", "Storage");
        assertThat(QUESTION.changes(before, before.with(QuorumOptions.FAIL, "link")))
                .isEqualTo(DesignEdits.NONE);
    }

    @Test
    void theNumberOfNewHostsGoesIntoTheTarget() {
        Scenario scenario = Scenario.of("test.yaml", text(SAN + "hosts: 6") + "target: {strategy: replace}");

        Scenario changed = QUESTION.changes(WhatIfValues.parse("nodes=2"), WhatIfValues.parse("nodes=3"))
                .applyTo(scenario);

        assertThat(changed.have().get(ScenarioField.HOSTS)).contains(6);
        assertThat(recommend(changed).design().topology().nodes()).isEqualTo(3);
    }

    @Test
    void fourHostsWithoutAWitnessAreNotSummarizedAsThreeVotes() {
        assertThat(recommend(scenario(SAN + "hosts: 4")).quorumSummary().text()).isEqualTo("1 of 4 nodes may fail");
        assertThat(recommend(scenario(SAN + "hosts: 4, witness: yes"))
                        .quorumSummary()
                        .text())
                .isEqualTo("3 of 5 votes required");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sharedStorage: yes, hosts: 2, witness: no                        | so that either node keeps quorum.
            sharedStorage: yes, hosts: 4, witness: no                        | so that a tie cannot stop the cluster.
            sharedStorage: yes, hosts: 2, stretched: yes, secondSite: yes, secondSiteHosts: 2, witness: no | so that either site keeps quorum.
            oneCluster: yes, hosts: 2, capacityDrives: 4, witnessKind: disk  | because this cluster cannot rely on a disk witness.
            """)
    void aProposedWitnessHasItsReason(String have, String reason) {
        assertThat(recommend(scenario(have)).conditions())
                .map(DesignCondition::text)
                .contains("Configure a cloud witness, " + reason);
    }

    private static String text(String have) {
        return """
                format: faultline/scenario/1
                needs: { unplannedHostFailure: yes }
                have: { hostMemory: 256GB, vmMemory: 100GB, %s }
                """.formatted(have);
    }

    private static Scenario scenario(String have) {
        return Scenario.of("test.yaml", text(have));
    }

    private static DesignResult recommend(Scenario scenario) {
        return ASSESSOR.assess(scenario).recommended();
    }
}
